# Rails' RedisCacheStore: threads that share a pool. The environment's POOL sets its size.
require "active_support"
require "active_support/core_ext"
require "socket"

cache = ActiveSupport::Cache.lookup_store(
  :redis_cache_store, url: "redis://127.0.0.1:#{ARGV[0]}", namespace: "shop", pool_size: Integer(ENV.fetch("POOL", 100)),
  pool_timeout: 60, read_timeout: 60, write_timeout: 60, error_handler: ->(exception:, **) { raise exception })

listener = TCPServer.new("127.0.0.1", 0)
puts listener.addr[1]
$stdout.flush
loop do
  Thread.new(listener.accept) do |caller|
    while (request = caller.gets)
      verb, id, ttl = request.split
      if verb == "get"
        value = cache.fetch(["product", id], expires_in: ttl.to_i, skip_nil: true) do
          caller.write("load\n")
          caller.gets.chomp.presence
        end
        caller.write("value #{value}\n")
      else
        cache.delete(["product", id])
        caller.write("deleted\n")
      end
    end
  ensure
    caller.close
  end
end
