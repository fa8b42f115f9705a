<?php
// MediaWiki's WANObjectCache with phpredis. delete() stores a tombstone, which keeps values out for 11 seconds.
require __DIR__ . '/workers.php';
require "$argv[1]/includes/AutoLoader.php";

$redis = new RedisBagOStuff(['servers' => ["127.0.0.1:$argv[2]"], 'keyspace' => 'shop']);
$cache = new WANObjectCache(['cache' => $redis]);

serve(
    fn ($id, $ttl, $query) => $cache->getWithSetCallback($cache->makeKey('product', $id), $ttl, fn () => $query() ?: false),
    fn ($id) => $cache->delete($cache->makeKey('product', $id))
);
