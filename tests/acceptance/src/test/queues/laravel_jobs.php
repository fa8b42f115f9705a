<?php
// Laravel's queue and cache with phpredis. With the argument "work" it runs jobs. Otherwise it sends jobs and uses the
// cache until its input ends, and prints the number of jobs.
foreach (['Bus', 'Cache', 'Events', 'Queue', 'Redis'] as $component) {
    require_once "Illuminate/$component/autoload.php";
}

const BACKLOG = 20;

$app = Illuminate\Container\Container::getInstance();
$app['events'] = new Illuminate\Events\Dispatcher($app);
$app['redis'] = new Illuminate\Redis\RedisManager($app, 'phpredis', [
    'options' => ['prefix' => 'laravel_database_'],
    'default' => ['url' => getenv('REDIS_URL')],
    'counters' => ['url' => getenv('REDIS_URL'), 'options' => ['prefix' => '']]]);
$queues = new Illuminate\Queue\Capsule\Manager($app);
$queues->addConnection(['driver' => 'redis', 'queue' => 'high', 'retry_after' => 600, 'block_for' => 1]);
$queue = $queues->getConnection();
$counters = $app['redis']->connection('counters');

class Note
{
    public function fire($job, $number)
    {
        global $app, $counters;
        if ($number % 5 == 0 && $job->attempts() == 1) {
            return $job->release();
        }
        $app['redis']->funnel('notes')->limit(3)->then(function () use ($counters, $number) {
            $counters->incr('laravel-runs');
            $counters->sadd('laravel-done', $number);
        });
        $job->delete();
    }
}

function check($condition, $what)
{
    $condition or throw new Error($what);
}

function useCache($cache, $round)
{
    $values = array_fill_keys(array_map(fn ($i) => "view:$round:$i", range(1, 10)), "round $round");
    check($cache->putMany($values, 600) && $cache->many(array_keys($values)) == $values, 'putMany');
    check($cache->add("once:$round", 1, 600) && !$cache->add("once:$round", 2, 600), 'add');
    check($cache->lock("lock:$round", 600)->get(fn () => true), 'lock');
    $tagged = $cache->tags(['people', 'authors']);
    check($tagged->put("author:$round", 'Ann', 600) && $tagged->get("author:$round") == 'Ann', 'tags');
    $cache->tags('people')->flush();
    check($tagged->get("author:$round") === null, 'flush');
}

while (($argv[1] ?? '') == 'work') {
    ($queue->pop('high') ?? $queue->pop('low'))?->fire();
}

$cache = new Illuminate\Cache\Repository(new Illuminate\Cache\RedisStore($app['redis'], 'laravel_cache'));
for ($sent = 0, $none = null; ($input = [STDIN]) && !stream_select($input, $none, $none, 0, 100_000);) {
    if ($sent - $counters->scard('laravel-done') < BACKLOG) {
        $sent % 3 == 0 ? $queue->later(1, 'Note', $sent) : $queue->push('Note', $sent, $sent % 2 ? 'high' : 'low');
        useCache($cache, $sent++);
    }
}
echo $sent, "\n";
