import Definitions
import Messages
import StateMachine
import Testing
import Units

@testable import Control

@Suite struct StatedJobTests {
  @Test func defaultsAreThoseOfTheStateMachine() {
    let plain = JobDefinition()
    var job = Job(enabled: plain.isEnabled, queue: plain.queue, priority: UInt32(plain.priority))
    job.retry = RetryPolicy(
      retries: plain.attempts - 1, backoff: .exponential, delay: plain.backoff.initial,
      maxDelay: plain.backoff.cap, jitterPercent: plain.backoff.jitterPercent)
    job.timeouts = Timeouts(attempt: plain.timeout)
    #expect(StatedJob.defaults == FieldValues(of: job))
  }
}
