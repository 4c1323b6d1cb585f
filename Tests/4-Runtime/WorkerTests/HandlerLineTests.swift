import Messages
import Testing
import Units

@testable import Worker

/// What a handler may write to descriptor 4, and the messages for everything else.
@Suite struct HandlerLineTests {
  @Test(
    arguments: [
      (#"{"progress":25.0}"#, .progress(Progress(percent: 25, message: "", line: 1))),
      (#"{"progress":33.333333333333336}"#, .progress(Progress(percent: 33, message: "", line: 1))),
      (#"{"progress":1e2}"#, .progress(Progress(percent: 100, message: "", line: 1))),
      (#"{"progress":-0.0}"#, .progress(Progress(percent: 0, message: "", line: 1))),
      (#"{"retry_after":1.5}"#, .retryRequest(.retryAfter(.milliseconds(1_500)))),
      (#"{"retry_after":0}"#, .retryRequest(.retryAfter(.zero))),
      // A snooze of zero would allow a thousand attempts in a minute.
      (#"{"snooze":0}"#, .retryRequest(.snooze(.seconds(1)))),
      (#"{"snooze":6e1}"#, .retryRequest(.snooze(.seconds(60)))),
      (#"{"final":true}"#, .retryRequest(.final)), (#"{"final":false}"#, .retryRequest(nil)),
      (
        #"{"hold":{"scope":"key","name":"db-1","seconds":60}}"#,
        .retryRequest(.hold(RetryRequest.Hold(scope: .key, name: "db-1", duration: .seconds(60))))
      ),
    ] as [(String, HandlerLine)])
  func readsValidLines(_ text: String, _ line: HandlerLine) throws {
    #expect(try HandlerLine(parsing: Bytes(text.utf8), number: 1) == line)
  }

  @Test(
    arguments: [
      (#"{"name":"rack.seen","key":"A\u0000"}"#, "key must not contain a NUL character"),
      (#"{"progress":1,"message":"a\u0000"}"#, "message must not contain a NUL character"),
      (#"{"name":"a\u0000"}"#, "name must not contain a NUL character"),
      (
        #"{"name":"capacity.low","key":"A01","paylod":{"percent":97}}"#,
        "unknown key 'paylod'; the allowed keys are name, key, payload, not_before"
      ),
      (
        #"{"progress":1,"final":true}"#,
        "unknown key 'final'; the allowed keys are progress, message"
      ),
      (#"{"name":"a..b"}"#, "invalid event name 'a..b'"), (#"{"name":""}"#, "invalid event name"),
      (#"{"name":"a","key":7}"#, "key must be a string"),
      (
        #"{"name":"a","not_before":"2027-03-01T08:00:00"}"#,
        "not_before must be a timestamp with a time zone"
      ),
      (#"{"progress":-0.5}"#, "progress must be a number from 0 to 100"),
      (#"{"progress":"40"}"#, "progress must be a number from 0 to 100"),
      (#"{"retry_after":1e300}"#, "retry_after must be a number of seconds from 0 to 2678400"),
      (#"{"hold":{"scope":"rack","seconds":1}}"#, "one of key, queue, pool, job"),
      (#"["name"]"#, "expected a JSON object"), (#"{"name":"a""#, "invalid JSON at column 12"),
    ])
  func namesTheErrorInALine(_ text: String, _ sentence: String) {
    do throws(HandlerLine.Problem) {
      let line = try HandlerLine(parsing: Bytes(text.utf8), number: 1)
      Issue.record("\(text) was read as \(line)")
    } catch {
      #expect(error.description.contains(sentence))
    }
  }

  @Test func truncatesALongProgressMessage() throws {
    let text = #"{"progress":1,"message":""# + String(repeating: "ü", count: 400) + #""}"#
    guard case .progress(let progress) = try HandlerLine(parsing: Bytes(text.utf8), number: 1)
    else {
      Issue.record("no progress")
      return
    }
    #expect(progress.message == String(repeating: "ü", count: 256))
  }

  /// The error quotes the wrong line, and must be valid text itself.
  @Test func errorsContainNoNUL() {
    var handlerReport = HandlerReport()
    handlerReport.addLines(Bytes((#"{"a\u0000":1,"a\u0000":2}"# + "\n").utf8))
    #expect(handlerReport.problem?.containsNUL == false)
    #expect(handlerReport.problem?.hasPrefix("line 1 on descriptor 4: invalid JSON") == true)
  }
}
