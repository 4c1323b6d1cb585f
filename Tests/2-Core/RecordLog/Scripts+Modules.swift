import Leader
import Messages
import StateMachine
import Units

extension Scripts {
  /// A manifest with the given members.
  static func manifest(
    _ name: String, release: String = "1", handlers: String = "", listeners: String = "",
    emitters: String = ""
  ) -> Bytes {
    Bytes(
      (#"{"name":"\#(name)","version":"\#(release)","capabilities":{"jobs":{"handlers":["#
        + handlers + #"]},"events":{"listeners":["# + listeners + #"],"emitters":["# + emitters
        + "]}}}").utf8)
  }

  static func apply(
    _ manifest: Bytes, bundle: Bytes? = nil, enable: Bool = true
  ) -> ApplyModuleRequest {
    var request = ApplyModuleRequest(manifest: manifest, enable: enable)
    if let bundle { request.bundle = ContentHash(of: bundle).description }
    return request
  }

  private static func handler(_ more: String) -> String {
    #"{"name":"h","handler":"h.sh",\#(more)}"#
  }

  static func manifests(_ leader: inout Leader) {
    let long = text(4_097)
    var wrong = [
      "", "{", "[]", #"{"name":1}"#, #"{"name":"m","more":1}"#, #"{"name":"No"}"#, "{}",
      #"{"name":"m","version":"\#(text(65))"}"#, #"{"name":"m","description":"\#(long)"}"#,
      #"{"name":"m","capabilities":1}"#, #"{"name":"m","capabilities":{"more":1}}"#,
      #"{"name":"m","capabilities":{"jobs":{"more":1}}}"#,
      #"{"name":"m","capabilities":{"jobs":{"handlers":1}}}"#,
      #"{"name":"m","name":"m"}"#, #"{"name":"m"} more"#,
    ].map { Bytes($0.utf8) }
    wrong.append(bytes(256 << 10 | 1))
    wrong.append(manifest("m", handlers: Array(repeating: "{}", count: 201).joined(separator: ",")))
    let handlers = [
      "1", "{}", #"{"name":"h"}"#, #"{"name":"h","handler":"../h.sh"}"#,
      #"{"name":"h","handler":"a//h.sh"}"#, handler(#""more":1"#), handler(#""enabled":1"#),
      handler(#""timeout":0"#), handler(#""timeout":"1s""#), handler(#""retries":1001"#),
      handler(#""retries":1.5"#), handler(#""queue":"No""#), handler(#""queue":1"#),
      handler(#""priority":10"#), handler(#""concurrency":-1"#), handler(#""resources":1"#),
      handler(#""resources":{"more":1}"#), handler(#""resources":{"memoryBytes":0}"#),
      handler(#""resources":{"cpuMilliseconds":0}"#), handler(#""resources":{"processes":0}"#),
      handler(#""resources":{"openFiles":0}"#), handler(#""resources":{"fileBytes":0}"#),
      handler(#""schedule":"\#(text(257))""#), handler(#""timezone":"\#(text(256))""#),
      handler(#""description":"\#(text(256))""#),
      #"{"name":"h","handler":"h.sh"},{"name":"h","handler":"i.sh"}"#,
    ]
    wrong += handlers.map { manifest("m", handlers: $0) }
    let listeners = [
      "{}", #"{"event":"a b","handler":"h.sh"}"#, #"{"event":"**.a","handler":"h.sh"}"#,
      #"{"event":"a","handler":"h.sh","schedule":"@daily"}"#,
      #"{"event":"a","handler":"h.sh","name":"No"}"#,
      #"{"event":"a","handler":"h.sh"},{"event":"a","handler":"h.sh"},{"event":"a","handler":"h.sh"}"#,
    ]
    wrong += listeners.map { manifest("m", listeners: $0) }
    wrong += ["{}", #"{"event":"a."}"#].map { manifest("m", emitters: $0) }
    // Three of them are valid.
    let accepted = wrong.count { !leader.send(.applyModule, apply($0)).isRefusal }
    leader.check(accepted == 3)
    leader.expectAccepted(.disableModule, DisableModuleRequest(module: "m"))
    leader.expectAccepted(.deleteModule, DeleteModuleRequest(module: "m"))
  }

  // MARK: Bundles

  @discardableResult
  private static func put(
    _ leader: inout Leader, _ bundle: ContentHash, _ chunk: UInt32, _ bytes: Bytes,
    isLast: Bool = true
  ) -> CommandOutcome {
    let command = BundleChunkCommand(bundle: bundle, chunk: chunk, isLast: isLast, bytes: bytes)
    return leader.send(.putBundleChunk, bytes: command.encoded())
  }

  private static func bundles(_ leader: inout Leader) {
    let piece = Bytes(repeating: 1, count: BundleChunkCommand.chunkBytes)
    let whole = piece + [1, 2, 3]
    let hash = ContentHash(of: whole)
    put(&leader, hash, 1, [1])
    put(&leader, hash, 0, [1], isLast: false)
    put(&leader, hash, 0, piece, isLast: false)
    put(&leader, hash, 0, piece, isLast: false)
    put(&leader, hash, 2, [1])
    leader.expectRefused(.applyModule, apply(manifest("m"), bundle: whole))
    // A last chunk that does not match the hash deletes the whole upload.
    put(&leader, hash, 1, [9])
    put(&leader, hash, 0, [9])
    put(&leader, hash, 0, piece, isLast: false)
    put(&leader, hash, 1, [1, 2, 3])
    put(&leader, hash, 1, [1, 2, 3])
    leader.expectRefused(.applyModule, apply(manifest("m"), bundle: [7]))
    var bad = apply(manifest("m"))
    bad.bundle = "12ab"
    leader.expectRefused(.applyModule, bad)
    for byte: UInt8 in [4, 5] { put(&leader, ContentHash(of: [byte]), 0, [byte]) }
    leader.expectAccepted(.applyModule, apply(manifest("large"), bundle: whole))
    leader.expectAccepted(.applyModule, apply(manifest("large")))
  }

  // MARK: Versions of a module

  static func modules(_ leader: inout Leader) {
    bundles(&leader)
    let sync =
      #"{"name":"m-sync","handler":"sync.sh","schedule":"@daily","timezone":"Europe/Berlin"}"#
    let full = #"""
      {"name":"m-full","handler":"jobs/full.py","timeout":60000,"retries":1,"queue":"work",
       "priority":2,"concurrency":3,"config":{"a":[1,true,null,"ü"]},"enabled":false,"description":"d",
       "resources":{"memoryBytes":1,"cpuMilliseconds":2,"processes":3,"openFiles":4,"fileBytes":5}}
      """#
    let listens =
      #"{"event":"vm.*","handler":"events/on-vm.sh"},{"event":"vm.gone","handler":"events/on-vm.sh"}"#
    let emits = #"{"event":"vm.seen","description":"seen"}"#
    leader.job("m-taken")
    leader.expectRefused(
      .applyModule, apply(manifest("m", handlers: #"{"name":"m-taken","handler":"a"}"#)))
    var first = apply(
      manifest("m", handlers: sync, listeners: listens, emitters: emits), bundle: [4], enable: false
    )
    first.expectedVersion = 3
    leader.expectRefused(.applyModule, first)
    first.expectedVersion = 0
    first.validateOnly = true
    leader.expectAccepted(.applyModule, first)
    first.validateOnly = false
    leader.expectAccepted(.applyModule, first)
    leader.expectAccepted(.applyModule, first)
    leader.expectRefused(.enableModule, EnableModuleRequest(module: "nobody"))
    leader.expectRefused(.enableModule, EnableModuleRequest(module: "m", expectedVersion: 9))
    leader.expectAccepted(.enableModule, EnableModuleRequest(module: "m"))
    leader.expectAccepted(.enableModule, EnableModuleRequest(module: "m"))
    leader.expectRefused(.deleteModule, DeleteModuleRequest(module: "m"))

    // A new version takes over the waiting executions, but not the running ones.
    let session = leader.session("m")
    leader.enqueue("m-sync")
    let running = leader.dispatch().first
    leader.enqueue("m-sync")
    leader.expectAccepted(
      .applyModule, apply(manifest("m", release: "2", handlers: "\(sync),\(full)"), bundle: [5]))
    let waiting = leader.dispatch().first
    if let running { leader.complete(running) }
    // The handler disappears while one of its executions runs, and returns.
    leader.expectAccepted(
      .applyModule, apply(manifest("m", release: "3", handlers: full), bundle: [5]))
    leader.expectRefused(.enqueue, EnqueueRequest(job: "m-sync"))
    leader.expectAccepted(
      .applyModule, apply(manifest("m", release: "4", handlers: "\(sync),\(full)")))
    if let waiting { leader.complete(waiting) }
    leader.job("m-user") { $0.module = "m" }
    leader.expectAccepted(
      .updateJob, UpdateJobRequest(job: Job(name: "m-user", module: "m", handler: "x")))
    leader.enqueue("m-sync")
    leader.dispatch()
    leader.expectRefused(.disableModule, DisableModuleRequest(module: "m", expectedVersion: 99))
    leader.expectAccepted(.disableModule, DisableModuleRequest(module: "m", note: "later"))
    // The job's name stays reserved for this module until the last execution has ended.
    leader.expectRefused(
      .applyModule, apply(manifest("thief", handlers: #"{"name":"m-sync","handler":"a"}"#)))
    leader.expectAccepted(.enableModule, EnableModuleRequest(module: "m"))
    leader.expectAccepted(.disableModule, DisableModuleRequest(module: "m"))
    leader.expectAccepted(
      .closeSession, CloseSessionRequest(session: session.text), session: session)
    leader.expectRefused(.deleteModule, DeleteModuleRequest(module: "nobody"))
    leader.expectRefused(.deleteModule, DeleteModuleRequest(module: "m", expectedVersion: 99))
    leader.expectAccepted(.deleteModule, DeleteModuleRequest(module: "m", validateOnly: true))
    leader.expectAccepted(.deleteModule, DeleteModuleRequest(module: "m"))

    // An entry has room for the records of all these handlers once, but not twice.
    func many(_ prefix: String) -> Bytes {
      manifest(
        "many",
        handlers: (0..<200).map { #"{"name":"\#(prefix)\#($0)","handler":"a"}"# }
          .joined(separator: ","),
        listeners: (0..<100).map { #"{"event":"x.y","handler":"a","name":"\#(prefix)l\#($0)"}"# }
          .joined(separator: ","))
    }
    leader.expectAccepted(.applyModule, apply(many("a")))
    leader.expectAccepted(.applyModule, apply(many("b")))
    leader.expectAccepted(.disableModule, DisableModuleRequest(module: "many"))
  }

  // MARK: Listeners

  static func listeners(_ leader: inout Leader) {
    func listen(_ event: String, _ name: String, queue: String = "default") -> String {
      #"{"event":"\#(event)","handler":"on.sh","name":"\#(name)","queue":"\#(queue)"}"#
    }
    let listeners = [
      listen("vm.created", "on-one"), listen("vm.*", "on-part"), listen("vm.**", "on-rest"),
      listen("execution.completed", "on-end"), listen("vm.deep", "on-full", queue: "on-full"),
    ]
    leader.expectAccepted(
      .applyModule, apply(manifest("hears", listeners: listeners.joined(separator: ","))))
    leader.expectAccepted(
      .updateQueue, UpdateQueueRequest(queue: Queue(name: "on-full", depthLimit: 1)))
    let session = leader.session("hears")
    let events = [
      EventDraft(
        name: "vm.created", payload: Bytes(#"{"name":"Zürich-1"}"#.utf8), source: "scanner",
        key: "vm-1", headers: [Label("a", "b")]),
      EventDraft(name: "vm.created.deep", payload: [0, 1, 2, 3], contentType: "application/x"),
      EventDraft(name: "vm.deep"), EventDraft(name: "vm.deep"),
    ]
    leader.expectAccepted(.publishEvents, PublishEventsRequest(events: events, validateOnly: true))
    leader.expectAccepted(.publishEvents, PublishEventsRequest(events: events))
    // The handlers publish the events that they listen to, and start jobs. Each starts once in a
    // chain, and the chain is no deeper than allowed.
    leader.job("follow")
    for depth: UInt32 in [0, 2, 1] {
      let limits = Settings(chainDepth: depth, chainBudget: depth == 1 ? 1 : 0)
      leader.expectAccepted(
        .updateSettings,
        UpdateSettingsRequest(settings: limits, updateMask: ["chain_depth", "chain_budget"]))
      leader.expectAccepted(
        .publishEvents, PublishEventsRequest(events: [EventDraft(name: "vm.created")]))
      for _ in 0..<3 {
        for grant in leader.dispatch(6) {
          let outcome = leader.complete(grant) {
            $0.events = [
              EventDraft(name: "vm.created", causation: session.text, correlation: session.text),
              EventDraft(name: "vm.more"),
            ]
            $0.enqueues = [EnqueueRequest(job: "follow", payload: [0x31], dedupKey: "once")]
          }
          if outcome.isRefusal { leader.complete(grant) }
        }
      }
      leader.completeAll()
    }
    // A chain that has used up its budget of executions.
    leader.expectAccepted(
      .updateSettings,
      UpdateSettingsRequest(
        settings: Settings(chainBudget: 1), updateMask: ["chain_depth", "chain_budget"]))
    leader.enqueue("follow")
    if let grant = leader.dispatch().first {
      let two = [EnqueueRequest(job: "follow"), EnqueueRequest(job: "follow")]
      leader.complete(grant) { $0.enqueues = two }
    }
    leader.completeAll()
    leader.expectAccepted(
      .updateSettings, UpdateSettingsRequest(settings: Settings(), updateMask: ["chain_budget"]))
    leader.expectAccepted(.disableModule, DisableModuleRequest(module: "hears"))

    // An event with more listeners than it may start. A client's event is refused; for a system
    // event the excess is recorded.
    let many = (0..<18).flatMap { [listen("a.b", "a\($0)"), listen("queue.paused", "q\($0)")] }
    leader.expectAccepted(
      .applyModule, apply(manifest("crowd", listeners: many.joined(separator: ","))))
    leader.expectRefused(.publishEvents, PublishEventsRequest(events: [EventDraft(name: "a.b")]))
    leader.expectAccepted(.pauseQueue, PauseQueueRequest(queue: "crowd"))
    leader.completeAll()
    leader.expectAccepted(.disableModule, DisableModuleRequest(module: "crowd"))
    leader.expectAccepted(
      .closeSession, CloseSessionRequest(session: session.text), session: session)
  }
}
