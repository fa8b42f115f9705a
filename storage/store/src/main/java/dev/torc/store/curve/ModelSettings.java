package dev.torc.store.curve;

import dev.torc.store.eviction.EvictionPolicy;

/** How the scaled caches evict: the settings {@code maxmemory-policy} and {@code -samples}, and those of LFU. */
record ModelSettings(EvictionPolicy policy, int samples, int lfuLogFactor, int lfuDecayMinutes) {}
