package dev.torc.settings;

/** What a setting of redis.conf means to Torc. */
public enum Use {
    /** A setting of Redis that Torc follows. */
    USED,
    /** A setting that only Torc has. */
    OWN,
    /** A setting of Redis without effect, because Torc has nothing that it could tune. */
    NOT_NEEDED,
    /** A setting of Redis or Valkey for a behavior that Torc lacks. Only its default value is accepted. */
    UNSUPPORTED,
    /** A setting that only newer servers have, Redis 8 or Valkey, without effect because it tunes them. */
    NEWER;

    public boolean isWithoutEffect() {
        return this == NOT_NEEDED || this == UNSUPPORTED || this == NEWER;
    }
}
