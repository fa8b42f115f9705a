<?php
// Symfony's cache with phpredis. hasItem() sends EXISTS, and the caller relies on its answer.
require __DIR__ . '/workers.php';
require 'Symfony/Component/Cache/autoload.php';

use Symfony\Component\Cache\Adapter\RedisAdapter;

$cache = new RedisAdapter(RedisAdapter::createConnection("redis://127.0.0.1:$argv[1]", ['lazy' => true]), 'shop');

serve(function ($id, $ttl, $query) use ($cache) {
    if ($cache->hasItem("product.$id")) {
        return $cache->getItem("product.$id")->get();
    }
    $item = $cache->getItem("product.$id");
    if (!$item->isHit() && ($row = $query())) {
        $cache->save($item->set($row)->expiresAfter($ttl));
    }
    return $item->get();
}, fn ($id) => $cache->deleteItem("product.$id"));
