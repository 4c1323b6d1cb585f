import MessageSchema
import Messages
import Testing
import Units

@testable import Gateway

@Suite struct RequestTests {
  static let table = try? RouteTable(in: .api)

  /// The request of `VERB target body`.
  static func encode(_ line: String) throws -> Bytes {
    let parts = line.split(separator: " ", maxSplits: 2).map(String.init)
    return try encode(parts[0], parts[1], Bytes(parts.dropFirst(2).joined().utf8))
  }

  static func encode(_ verb: String, _ path: String, _ body: Bytes) throws -> Bytes {
    let target = try RequestTarget("/api/v1" + path)
    let found = try #require(table?.find(target.path))
    let route = try #require(found.resource.routes.first { $0.verb.rawValue == verb })
    var builder = RequestBuilder(route, in: .api)
    try builder.add(body: body)
    try builder.add(path: found.values)
    try builder.add(query: target.parameters)
    return builder.encoded()
  }

  static let accepted: [(String, Bytes)] = {
    let job = Job(
      name: "a", module: "m", retry: RetryPolicy(retries: 0),
      timeouts: Timeouts(attempt: .milliseconds(1_500)))
    let id = RecordID(0xABCDEF).text
    let draft = EventDraft(name: "a", payload: Bytes("[1.50, 2]".utf8), source: "s")
    var all: [(String, Bytes)] = []
    func add(_ request: some WireMessage, _ lines: String...) {
      all += lines.map { ($0, request.encoded()) }
    }
    add(
      CreateJobRequest(job: job),
      #"POST /jobs {"name":"a","moduleId":"m","timeout":1500,"retries":0,"schedule":null}"#,
      #"POST /jobs {"timeouts":{"attempt":"1.5s"},"retry":{"retries":0},"module":"m","name":"\u0061"}"#,
      #"POST /jobs {"name":"a","module":"m","moduleId":"m","timeout":1.5e3,"retries":0,"priority":0}"#
    )
    add(
      UpdateJobRequest(job: Job(name: "a"), updateMask: ["module", "payload_schema"]),
      "PUT /jobs/a?updateMask=moduleId,payloadSchema {}")
    add(UpdateJobRequest(job: Job(id: id)), "PUT /jobs/\(id) {\"name\":\"a\",\"id\":\"\(id)\"}")
    add(
      UpdateScheduleRequest(schedule: Schedule(name: "b", job: "a")), "PUT /schedules/a%2Fb {}",
      "PUT /schedules/a/b {\"name\":\"b\",\"jobId\":\"a\",\"id\":\"\(id)\"}")
    add(
      PublishEventsRequest(events: [draft]),
      #"POST /events {"name":"a","source":"s","payload":[1.50, 2]}"#,
      #"POST /events { "events" : [ {"payload":[1.50, 2] , "name":"a","source":"s"} ] }"#)
    add(
      EnqueueRequest(payload: [0xFB, 0xFF], contentType: "a/b"),
      #"POST /executions {"payload":"+/8=","contentType":"a/b"}"#,
      #"POST /executions {"content_type":"a/b","payload":"-_8"}"#)
    add(
      ListExecutionsRequest(pageSize: 5, filter: "a b+", job: "j", state: .failed),
      "GET /jobs/j/executions?status=FAILED&page_size=5&filter=a+b%2B")
    add(
      SubscribeRequest(
        start: .startTime(Instant(seconds: 0)), filter: EventFilter(names: ["a", "b"])),
      "GET /events:subscribe?filter.names=a&startTime=1970-01-01T01:00:00%2B01:00&filter.names=b")
    let null = Bytes("null".utf8)
    add(EnqueueRequest(payload: null), #"POST /executions {"payload":null}"#)
    add(
      EnqueueRequest(contentType: "a/b"), #"POST /executions {"payload":null,"contentType":"a/b"}"#)
    add(
      PublishEventsRequest(events: [EventDraft(name: "a", payload: null)]),
      #"POST /events {"payload":null,"name":"a"}"#,
      #"POST /events {"payload":null,"name":null,"events":[{"name":"a","payload":null}]}"#)
    add(CreateJobRequest(job: Job()), #"POST /jobs {"config":null,"payloadSchema":null}"#)
    add(TriggerScheduleRequest(schedule: "a"), #"POST /schedules/a:trigger {"payload":null}"#)
    add(RequeueExecutionsRequest(), #"POST /executions:requeue {"payload":null}"#)
    add(
      UpdateScheduleRequest(
        schedule: Schedule(name: "b", job: "a"), updateMask: ["name", "payload"]),
      #"PATCH /schedules/a/b {"payload":null}"#)
    for body in [#"{"module": "x", "key":1.50}"#, "[1]", "null", ""] {
      add(
        CallHookRequest(module: "m", route: "r", payload: Bytes(body.utf8), key: "k"),
        "POST /modules/m/hooks/r?key=k \(body)")
    }
    // The job, its resources, and field 8 with 0.
    all.append(
      (#"POST /jobs {"resources":{"network":false,"strict":false}}"#, [10, 5, 0xC2, 1, 2, 64, 0]))
    return all
  }()

  @Test(arguments: accepted)
  func spellingsGiveTheSameBytes(_ line: String, _ expected: Bytes) throws {
    #expect(try RequestTests.encode(line) == expected)
  }

  @Test(arguments: [
    (#"POST /jobs {"retry":{"tries":1}}"#, "retry.tries: RetryPolicy has no such field"),
    (
      #"POST /jobs {"timeout":1,"timeouts":{"attempt":"1s"}}"#,
      "timeouts.attempt: this value contradicts timeout"
    ),
    (#"POST /jobs {"module":"","moduleId":"m"}"#, "moduleId: this value contradicts module"),
    (#"POST /jobs {"name":"a","name":"a"}"#, "name: the field is given more than once"),
    (#"POST /jobs {"labels":{"a":"1","a":"1"}}"#, "labels.a: the key is given more than once"),
    (#"POST /jobs {"labels":{"a":1}}"#, "labels.a: expected a string, found a number"),
    (#"POST /jobs {"priority":4294967296}"#, "priority: '4294967296' is not a whole number"),
    (#"POST /jobs {"priority":1.5}"#, "priority: '1.5' is not"),
    (#"POST /jobs {"timeout":-1}"#, "timeout: '-1' is not"),
    (#"POST /jobs {"name":"a",}"#, "body: line 1, column 13"),
    ("POST /jobs []", "body: expected an object"),
    ("PUT /jobs/a", "body: the request body is empty"),
    (
      #"PUT /jobs/a {"name":"b"}"#,
      "the path's job.name: this value contradicts name: remove one of them; resources cannot be renamed"
    ),
    (
      #"POST /schedules {"cron":"x","atTime":"2027-01-01T00:00:00Z"}"#,
      "atTime: this value contradicts cron"
    ),
    (
      #"POST /schedules {"atTime":"2027-02-29T00:00:00Z"}"#, "atTime: '2027-02-29T00:00:00Z' is not"
    ),
    (#"POST /events {"events":[],"name":"a"}"#, "name: this value contradicts events"),
    (#"POST /events {"name":"a","events":[{}]}"#, "events: this value contradicts name"),
    (#"POST /executions:batch {"requests":[{},{"delay":"1m"}]}"#, "requests[1].delay: '1m' is not"),
    (#"POST /executions:batch {"requests":[null]}"#, "requests[0]: expected an object"),
    (#"POST /secrets {"value":"hunter2!"}"#, "value: the value is not a base64-encoded string"),
    ("GET /jobs?size=1", "size: unknown query parameter; valid parameters: pageSize, pageToken"),
    ("GET /jobs?pageSize=1&pageSize=1", "pageSize: the parameter is given more than once"),
    ("GET /jobs?pageSize=%2B1", "pageSize: '+1' is not"),
    ("GET /jobs?filter=%F", "filter: a % must be followed"),
    ("GET /jobs/%FF", "the path's job: the text is not valid UTF-8"),
    ("GET /jobs/a?job=b", "job: unknown query parameter"),
    ("GET /executions?state=FAILED&status=RUNNING", "status: this value contradicts state"),
    ("POST /jobs?job.name=a {}", "job.name: unknown query parameter"),
    (
      "POST /executions?job=a", "job: unknown query parameter; this request takes its fields"
    ),
  ])
  func refusalNamesThePlace(_ line: String, _ start: String) {
    let failure = #expect(throws: Failure.self) { try RequestTests.encode(line) }
    #expect(failure?.code == .invalidArgument)
    #expect(failure?.message.hasPrefix(start) == true, "\(failure?.message ?? "")")
  }

  /// Whatever a damaged body is, it is refused or becomes a well-formed message.
  @Test func mutatedBodiesAreRefusedOrDecode() throws {
    let body = Bytes(
      #"""
      {"job":"a\"\\","payload":{"a":[1,"]}",null]},"labels":{"k":"v"},"delay":"1.5s","priority":10,
       "notBeforeTime":"2027-01-01T00:00:00Z","children":[{"retry":{"finalExitCodes":[-1,2]}},{}]}
      """#.utf8)
    let alphabet = Bytes(#"{}[]",:\ 019.-esn"#.utf8)
    var random = SeededGenerator(seed: 1)
    var accepted = 0
    for _ in 0..<3_000 {
      var text = body
      for _ in 0...random.below(2) {
        let index = Int(random.below(UInt64(text.count)))
        let letter = alphabet[Int(random.below(UInt64(alphabet.count)))]
        switch random.below(3) {
        case 0: text.remove(at: index)
        case 1: text.insert(letter, at: index)
        default: text[index] = letter
        }
      }
      guard let bytes = try? RequestTests.encode("POST", "/executions", text) else { continue }
      accepted += 1
      let request = try EnqueueRequest(decoding: bytes)
      let tree = try JSON(parsing: text)
      #expect(request.job == tree["job"]?.text)
      #expect(try JSON(parsing: request.payload) == tree["payload"])
    }
    #expect((100..<2_000).contains(accepted))
  }
}
