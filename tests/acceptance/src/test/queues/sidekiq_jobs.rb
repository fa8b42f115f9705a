# Jobs for Sidekiq. As a program it sends jobs until its input ends, and prints their number.
require "sidekiq"

Redis.silence_deprecations = true if Redis.respond_to?(:silence_deprecations=)

class Note
  include Sidekiq::Worker

  def perform(number)
    Sidekiq.redis { |store| store.incr("sidekiq-runs") }
    Sidekiq.redis { |store| store.sadd("sidekiq-done", [number]) }
  end
end

if $PROGRAM_NAME == __FILE__
  sent = 0
  until IO.select([$stdin], nil, nil, 0.1)
    Note.set(queue: sent.even? ? "high" : "low").perform_async(sent)
    sent += 1
  end
  puts sent
end
