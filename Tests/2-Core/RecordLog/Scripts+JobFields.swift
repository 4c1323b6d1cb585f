import Messages
import StateMachine
import Units

extension Scripts {
  /// Payload schemas and indexed labels.
  static func payloadFields(_ leader: inout Leader) {
    let bad: [(String, [IndexedLabel])] = [
      ("tooMany", (0..<5).map { IndexedLabel(key: "k\($0)") }), ("badLabelKey", [IndexedLabel()]),
      ("givenTwice", [IndexedLabel(key: "k"), IndexedLabel(key: "k")]),
      ("textTooLong", [IndexedLabel(key: "k", pointer: text(257))]),
      ("badPointer", [IndexedLabel(key: "k", pointer: "a")]),
      ("badPointer", [IndexedLabel(key: "k", pointer: "/a~2")]),
    ]
    var job = Job(name: "indexed", handler: "run", queue: "indexed")
    for (rule, labels) in bad {
      job.indexedLabels = labels
      leader.expect(rule, .createJob, CreateJobRequest(job: job))
    }
    job.indexedLabels = [
      IndexedLabel(key: "customer", pointer: "/customer/id"), IndexedLabel(key: "given"),
      IndexedLabel(key: "first", pointer: "/a~1b/0"),
    ]
    job.payloadSchema = bytes(256 << 10 | 1)
    leader.expect("tooLarge", .createJob, CreateJobRequest(job: job))
    job.payloadSchema = Bytes(#"{"type":"object"}"#.utf8)
    leader.expectAccepted(.createJob, CreateJobRequest(job: job))

    let payloads = [
      #"{"customer":{"id":"Müller"},"a/b":[1.50]}"#, #"{"customer":{"id":7},"a/b":[true]}"#,
      #"{"customer":{"id":null},"a/b":[{}]}"#, #"{"customer":{"id":"a\u00fc\n"}}"#,
      #"{"customer":{"id":"\#(text(300))"}}"#, "{}", "no JSON",
    ]
    let requests = payloads.map {
      EnqueueRequest(job: "indexed", payload: Bytes($0.utf8), labels: [Label("given", "g")])
    }
    for request in requests { leader.expectAccepted(.enqueue, request) }
    leader.enqueueBatch(requests)
    leader.enqueue("indexed") {
      $0.payload = requests[0].payload
      $0.labels = [Label("customer", "by hand")]
    }
    let session = leader.session("indexed", queues: ["indexed"])
    for grant in leader.dispatch(8) { leader.complete(grant) }
    job.indexedLabels = [IndexedLabel(key: "other", pointer: "/customer/id")]
    job.payloadSchema = []
    for path in ["indexed_labels", "payload_schema"] {
      leader.expectAccepted(.updateJob, UpdateJobRequest(job: job, updateMask: [path]))
    }
    leader.expectAccepted(.enqueue, requests[0])
    leader.completeAll()
    leader.close(session)
  }
}
