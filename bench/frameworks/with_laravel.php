<?php
// Laravel's cache with phpredis: each worker has its own connection.
require __DIR__ . '/workers.php';
require 'Illuminate/Cache/autoload.php';
require 'Illuminate/Redis/autoload.php';

$redis = new Illuminate\Redis\RedisManager(null, 'phpredis', [
    'options' => ['prefix' => 'laravel_database_'],
    'cache' => ['host' => '127.0.0.1', 'port' => $argv[1]]]);
$cache = new Illuminate\Cache\Repository(new Illuminate\Cache\RedisStore($redis, 'laravel_cache', 'cache'));

serve(function ($id, $ttl, $query) use ($cache) {
    try {
        return $cache->remember("product.$id", $ttl, fn () => $query() ?: throw new OutOfBoundsException('as findOrFail does'));
    } catch (OutOfBoundsException) {
        return '';
    }
}, fn ($id) => $cache->forget("product.$id"));
