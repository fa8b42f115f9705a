/**
 * The keyspace: databases spread over partitions with one lock each. An index of 64-byte buckets finds records outside
 * the Java heap. The package starts no thread, and gets time and random numbers from its caller.
 *
 * <p>Reading order: {@link dev.torc.store.Keyspace} (the whole), {@link dev.torc.store.Partition} (what one lock
 * guards, and which class does what), {@link dev.torc.store.Index} (how a key is found), {@link dev.torc.store.Record}
 * (the bytes of an entry).
 *
 * <h2>Subpackages</h2>
 *
 * <p>Nine are below this package, and independent of partitions and records: {@link dev.torc.store.hashing},
 * {@link dev.torc.store.lock}, {@link dev.torc.store.notes}, {@link dev.torc.store.eviction},
 * {@link dev.torc.store.compression}, {@link dev.torc.store.ssd}, {@link dev.torc.store.tags},
 * {@link dev.torc.store.prefixes} and {@link dev.torc.store.curve}. Two are above it, and use only its public API:
 * {@link dev.torc.store.types} and {@link dev.torc.store.marks}. A new class belongs in one of these unless it needs a
 * partition's internals.
 *
 * <h2>Rooms</h2>
 *
 * <p>The classes here share raw addresses of records and index slots. A wrong write to one crashes the process, so the
 * methods that write are not public, and their users stay in one package. It is divided into rooms. A room may use the
 * {@code shared} classes of the rooms that it names under {@code uses}. No other room uses its {@code own} classes,
 * though other packages use the public ones. {@code RoomsTest} compares this table with the compiled classes.
 *
 * <p>Compression, the SSD tier and tags keep here only what touches records, partitions or changes. Each has one entry
 * point per keyspace and one per partition. They use no field of {@code Partition}, and no other room uses their
 * fields.
 *
 * <pre>
 * records: the bytes of an entry
 *   shared  Record Extension ClassCounts KeyClass Origin
 *   own     ProvisionalMark
 *
 * index: finds the record of a key
 *   shared  Index Directory Segment SegmentList IndexCheck IndexLayout
 *   uses    records cuts
 *
 * keyspace: finds, stores and deletes keys; creates the other rooms' objects, which reach each other through it
 *   shared  Keyspace Partition Databases DiscardedDatabases PartitionStats
 *   shared  ClockSkewLimit UniqueNumbers WaitingPatterns SecondaryIndexes SharedUses
 *   own     BulkLoad FormatLevel KeyGuard PartitionCheck PartitionCounters
 *   uses    records index editors walks expiry maxmemory ssd compression tags cuts changes sampling
 *
 * editors: read values, and change them in place
 *   shared  StringEditor ExtensionEditor CollectionEditor CollectionView CollectionBuffer
 *   shared  LargeCollections LargeCollectionWriter PackedValue
 *   own     EntryMoves RecordSpace OpaqueView ValueLookup ValueOffloadedException
 *   uses    records index keyspace expiry maxmemory ssd compression tags changes sampling
 *
 * walks: visit many keys, for SCAN, copies, counts and prefetching
 *   shared  KeyspaceWalks ReadAhead
 *   own     RangeWalk SlotCounts
 *   uses    records index keyspace editors expiry maxmemory tags cuts
 *
 * expiry: frees keys and fields whose time has passed
 *   shared  ExpiryCrawler FieldExpiry
 *   uses    records index keyspace editors maxmemory tags changes
 *
 * maxmemory: counts memory, compacts it, and evicts what the policy chooses
 *   shared  KeyspaceMemory PartitionMemory VictimSearch AgeSweeper AccessHistory CountedHeap
 *   shared  ClassLedger LargestKeys
 *   own     NonOffloadableMemory PartitionSizes VictimsAhead ShortLivedShare ClassUsage KeyCensus
 *   uses    records index keyspace editors ssd compression cuts
 *
 * ssd: offloads strings to the SSD, and fetches them back
 *   shared  SsdTier OffloadedValues
 *   own     SsdOverdraft
 *   uses    records index keyspace editors maxmemory compression
 *
 * compression: compresses cold values in the background
 *   shared  Compression CompressionStarter CompressedValues CompressionNote HashDraft
 *   own     CompressionQueue CompressionStep DictionaryTraining DictionaryUpkeep IndexCursor
 *   uses    records index keyspace editors maxmemory cuts changes
 *
 * tags: invalidates all entries with a tag at once, and frees them later
 *   shared  Invalidations InvalidatedTags PartitionTags
 *   own     Invalidators Invalidator RemoteInvalidations TagHistory
 *   own     DeadEntrySweeper InvalidationRequest LaneReplay
 *   uses    records index keyspace expiry maxmemory changes
 *
 * cuts: keep the data of one moment for a snapshot, by copy-on-write
 *   shared  Cut PartitionCut IndexCut
 *   own     FrozenCollection
 *   uses    records index keyspace editors tags
 *
 * changes: reports each change to the journal and to listeners
 *   shared  Change ChangeSink ChangeReporter KeyListener DeleteListener LargeValueListener DivergedValueException
 *   uses    records keyspace editors maxmemory sampling
 *
 * replay: applies reported changes, on a replica or after a restart
 *   own     ChangeReplay
 *   uses    records keyspace editors maxmemory compression tags changes sampling
 *
 * search: shows records to search indexes
 *   own     IndexedRecords
 *   uses    records index keyspace expiry ssd compression
 *
 * sampling: feeds the hit curve and the counters of prefixes
 *   shared  SampledKeys StoreFigures
 *   uses    records keyspace editors maxmemory ssd tags changes
 * </pre>
 */
@NullMarked
package dev.torc.store;

import org.jspecify.annotations.NullMarked;
