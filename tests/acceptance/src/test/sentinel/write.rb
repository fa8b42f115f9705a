# Keeps running jobs that store the port of the server that Sidekiq has found through Sentinel.
require "sidekiq"

Redis.silence_deprecations = true if Redis.respond_to?(:silence_deprecations=)

class Write
  include Sidekiq::Worker

  def perform
    Sidekiq.redis { |store| store.set(ENV.fetch("KEY", "via"), "tcp_port:#{store.info["tcp_port"]}") }
  end
end

login = {password: ENV["PASSWORD"]}
login.update(ssl: true, ssl_params: {ca_file: ENV["AUTHORITY"]}) if ENV["AUTHORITY"]
sentinels = ENV["PORTS"].split.map { |port| {host: "127.0.0.1", port: port.to_i, **(login[:ssl] ? login : {})} }
reader = ENV["READ_ROLE"] && Redis.new(url: "redis://mymaster", sentinels: sentinels, role: ENV["READ_ROLE"], **login)

Sidekiq.configure_server do |config|
  config.redis = {url: "redis://mymaster", sentinels: sentinels, role: :master, **login}
  config.on(:startup) do
    Thread.new do
      3000.times do
        sleep 0.1
        reader&.get("any")
        Write.perform_async
      rescue => error
        warn error
      end
    end
  end
end
