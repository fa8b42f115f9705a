<?php
// What the PHP programs share: a process for each connection, as under PHP-FPM.
error_reporting(E_ALL & ~E_DEPRECATED);

function serve(callable $get, callable $delete): void
{
    ini_set('default_socket_timeout', -1);
    pcntl_signal(SIGCHLD, SIG_IGN);
    $listener = stream_socket_server('tcp://127.0.0.1:0');
    echo explode(':', stream_socket_get_name($listener, false))[1], "\n";
    while (($caller = stream_socket_accept($listener, -1)) && pcntl_fork() > 0) {
        fclose($caller);
    }

    $query = function () use ($caller) {
        fwrite($caller, "load\n");
        return trim(fgets($caller));
    };
    while ($request = fgets($caller)) {
        $words = explode(' ', trim($request));
        if ($words[0] === 'get') {
            fwrite($caller, 'value ' . $get($words[1], (int) $words[2], $query) . "\n");
        } else {
            $delete($words[1]);
            fwrite($caller, "deleted\n");
        }
    }
}
