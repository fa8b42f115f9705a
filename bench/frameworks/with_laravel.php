<?php
// Laravel's cache with phpredis: a process with its own connection for each worker, as under PHP-FPM.
error_reporting(E_ALL & ~E_DEPRECATED);
require 'Illuminate/Cache/autoload.php';
require 'Illuminate/Redis/autoload.php';

$redis = new Illuminate\Redis\RedisManager(null, 'phpredis', [
    'options' => ['prefix' => 'laravel_database_'],
    'cache' => ['host' => '127.0.0.1', 'port' => $argv[1]]]);
$cache = new Illuminate\Cache\Repository(new Illuminate\Cache\RedisStore($redis, 'laravel_cache', 'cache'));

ini_set('default_socket_timeout', -1);
pcntl_signal(SIGCHLD, SIG_IGN);
$listener = stream_socket_server('tcp://127.0.0.1:0');
echo explode(':', stream_socket_get_name($listener, false))[1], "\n";
while (($caller = stream_socket_accept($listener, -1)) && pcntl_fork() > 0) {
    fclose($caller);
}

while ($request = fgets($caller)) {
    $words = explode(' ', trim($request));
    if ($words[0] === 'get') {
        try {
            $value = $cache->remember("product.$words[1]", (int) $words[2], function () use ($caller) {
                fwrite($caller, "load\n");
                return trim(fgets($caller)) ?: throw new OutOfBoundsException('as findOrFail does');
            });
        } catch (OutOfBoundsException) {
            $value = '';
        }
        fwrite($caller, "value $value\n");
    } else {
        $cache->forget("product.$words[1]");
        fwrite($caller, "deleted\n");
    }
}
