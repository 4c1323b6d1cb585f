import HTTPTypes
import MessageSchema
import Messages
import Testing
import Units

@testable import Gateway

/// Changes of a resource that was read.
@Suite struct UpdateTests {
  private func merged(_ patch: String, into job: String) throws -> String? {
    let type = try #require(Schema.api[Job.typeName])
    let merge = MergePatch(try JSONSlice(validating: Bytes(patch.utf8)), of: type, in: .api)
    let resource = try JSONSlice(validating: Bytes(job.utf8))
    return merge.map { String(decoding: $0.applied(to: resource), as: UTF8.self) }
  }

  @Test(arguments: [
    (#"{"a":"b"}"#, #"{"a":"c"}"#, #"{"a":"c"}"#),
    (#"{"a":"b"}"#, #"{"b":"c"}"#, #"{"a":"b","b":"c"}"#),
    (#"{"a":1.50,"b":2}"#, #"{"b":null}"#, #"{"a":1.50}"#), (#"{"a":[1]}"#, "{}", #"{"a":[1]}"#),
    (#"{"a":{"b":1,"c":2}}"#, #"{"a":{"b":[null],"d":null}}"#, #"{"a":{"b":[null],"c":2}}"#),
    ("[1]", #"{"a":{"b":{"c":null}}}"#, #"{"a":{"b":{}}}"#),
    (#"{"e":null}"#, #"{"a":1}"#, #"{"e":null,"a":1}"#),
  ])
  func objectsAreMergedAtEveryDepth(_ old: String, _ patch: String, _ new: String) throws {
    let patch = #"{"queue":null,"config":\#(patch)}"#
    for config in [old, new] {
      let body = try merged(patch, into: #"{"name":"j","config":\#(config)}"#)
      #expect(body == #"{"queue":null,"config":\#(new)}"#)
    }
  }

  @Test func whatTheMaskCanSayIsLeftToTheNode() throws {
    let job = #"{"retention":{"completed":{"age":"1s","count":"2"},"keepLast":1}}"#
    #expect(try merged(#"{"retry":{"delay":null},"labels":null}"#, into: job) == nil)
    #expect(
      try merged(#"{"retention":{"completed":{"count":3},"keep_last":null}}"#, into: job)
        == #"{"retention":{"completed":{"age":"1s","count":3},"keepLast":null}}"#)
  }

  @Test func anotherTimingReplacesTheSpellingThatIsLeftAsRead() throws {
    let type = try #require(Schema.api[Schedule.typeName])
    var schedule = Schedule()
    schedule.timing = .cron("@daily")
    let read = try JSON(parsing: MessageWriter.json(schedule.encoded(), as: type, in: .api))
    let asRead = #""asRead":"\#(read["asRead"]?.text ?? "")""#
    for members in [#""schedule":"@daily","interval":{}"#, #""interval":{},"cron":"@daily""#] {
      let bytes = try RequestTests.encode("PUT /schedules/a/b {\(members),\(asRead)}")
      #expect(try UpdateScheduleRequest(decoding: bytes).schedule?.timing == .interval(.init()))
      #expect(throws: Failure.self) { try RequestTests.encode("PUT /schedules/a/b {\(members)}") }
    }
  }

  @Test func weakTagIsNamed() {
    let problem = #expect(throws: HTTPProblem.self) { try EntityTag.version(in: #"W/"17-5c""#) }
    #expect(problem?.status.code == 412 && problem?.failure.message.contains("a weak ETag") == true)
  }
}
