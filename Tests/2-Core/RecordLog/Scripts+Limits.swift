import Messages
import StateMachine
import Units

extension Scripts {
  /// Limits that no setting changes, and entries that have no room for more records.
  static func limits(_ leader: inout Leader) {
    fullEntry(&leader)
    steps(&leader)
    func fill(_ commands: [Command], _ more: Command) {
      for start in stride(from: 0, to: commands.count, by: 2_000) {
        leader.apply(Array(commands[start..<min(start + 2_000, commands.count)]))
      }
      leader.apply([more, commands[0]])
    }
    let members = (1...1_001).map { node in
      let record = MemberRecord(node: NodeID(UInt64(node)), name: "", address: "")
      return Command(CommandHeader(.setMember), body: MemberCommand(record).encoded())
    }
    fill(Array(members.dropLast()), members[1_000])
    let bundles = (0..<1_001).map { number in
      let bytes: Bytes = [UInt8(number & 0xFF), UInt8(number >> 8)]
      return Command(
        CommandHeader(.putBundleChunk),
        body: BundleChunkCommand(
          bundle: ContentHash(of: bytes), chunk: 0, isLast: true, bytes: bytes
        ).encoded())
    }
    fill(Array(bundles.dropLast()), bundles[1_000])
    // One module exists already.
    // From version 5 on, an upload pushes out an old one unless modules name nearly all of them.
    let namesBundles = !leader.isVersion2
    let modules = (1...1_000).map { number in
      var request = ApplyModuleRequest(manifest: Bytes(#"{"name":"m\#(number)"}"#.utf8))
      let hash = ContentHash(of: [UInt8(number & 0xFF), UInt8(number >> 8)]).description
      if namesBundles, leader.query(.getBundle, GetBundleRequest(hash: hash).encoded()) != nil {
        request.bundle = hash
      }
      return Command(CommandHeader(.applyModule), body: request.encoded())
    }
    fill(Array(modules.dropLast()), modules[modules.count - 1])
    if namesBundles { fullBundles(&leader) }
    let queues = (0..<10_000).map { number in
      Command(
        CommandHeader(.pauseQueue), body: PauseQueueRequest(queue: "\(number)").encoded())
    }
    fill(
      queues, Command(CommandHeader(.pauseQueue), body: PauseQueueRequest(queue: "more").encoded()))
    leader.expectRefused(.updateQueue, UpdateQueueRequest(queue: Queue(name: "more")))
  }

  /// A bundle that only a module's history needs gives way to an upload.
  private static func fullBundles(_ leader: inout Leader) {
    let chunk = BundleChunkCommand(bundle: ContentHash(of: [7]), chunk: 0, isLast: true, bytes: [7])
    leader.expect("quota.bundle", .putBundleChunk, bytes: chunk.encoded())
    leader.expectAccepted(.applyModule, apply(manifest("m500")))
    leader.expect(nil, .putBundleChunk, bytes: chunk.encoded())
  }

  // MARK: An entry has 65,535 records

  /// An event takes 17 records if its 16 listeners cannot start, and one record if it has no
  /// listener.
  private static func fullEntry(_ leader: inout Leader) {
    leader.job("a") { $0.schedule = "@daily" }
    leader.expectAccepted(
      .updateQueue, UpdateQueueRequest(queue: Queue(name: "shut", depthLimit: 1)))
    leader.enqueue("a") { $0.queue = "shut" }
    let listeners = (0..<16).map {
      #"{"event":"x","handler":"a","name":"on-\#($0)","queue":"shut"}"#
    }
    leader.expectAccepted(
      .applyModule, apply(manifest("hears", listeners: listeners.joined(separator: ","))))
    let session = leader.session()
    leader.enqueue("a")
    leader.enqueue("a")
    leader.dispatch(1)

    var room = 65_535
    var commands: [Command] = []
    func publish(_ name: String, _ count: Int) {
      let request = PublishEventsRequest(
        events: Array(repeating: EventDraft(name: name), count: count))
      commands.append(Command(CommandHeader(.publishEvents), body: request.encoded()))
    }
    while room > 3_000 {
      let count = min(1_000, (room - 42) / 33)
      publish("x", count)
      room -= 17 * count
    }
    while room > 150 {
      let count = min(1_000, room - 150, room - 42)
      publish("y", count)
      room -= count
    }
    // 150 records are left, too few for what each of these commands may create.
    let batch = EnqueueBatchRequest(requests: Array(repeating: EnqueueRequest(job: "a"), count: 20))
    let source = RequeueSource(
      execution: RecordID(7), job: leader.machine.allSchedules.first?.job ?? .none, payload: [],
      contentType: "", priority: 5, root: .none, labels: [])
    let closing = CloseSessionRequest(session: session.text)
    commands += [
      Leader.command(.enqueueBatch, batch.encoded()),
      Leader.command(.deleteJob, DeleteJobRequest(job: "a", liveExecutions: .orphan).encoded()),
      Leader.command(
        .requeue, RequeueCommand(sources: Array(repeating: source, count: 160)).encoded()),
      Leader.command(.disableModule, DisableModuleRequest(module: "hears").encoded()),
      Leader.command(.applyModule, apply(manifest("hears")).encoded()),
      Leader.command(.closeSession, closing.encoded()),
    ]
    publish("y", 120)
    publish("y", 100)
    // Nothing more is executed. The outcomes are kept for the idempotency keys while records are
    // left.
    for number in 0..<60 {
      commands.append(Leader.command(.enqueue, [0x0A, 1, 0x61], key: "full \(number)"))
    }
    leader.apply(commands)
    leader.apply(Array(commands.suffix(60)))
    leader.expectAccepted(.closeSession, closing)
  }

  // MARK: Work above the limits of one entry

  private static func steps(_ leader: inout Leader) {
    leader.job("many")
    let soon = leader.clock + .seconds(10)
    let expires = EnqueueRequest(job: "many", startByTime: soon)
    leader.expectAccepted(
      .enqueueBatch, EnqueueBatchRequest(requests: Array(repeating: expires, count: 1_100)))
    leader.tick(after: .seconds(11))
    leader.tick(after: .milliseconds(1))
    leader.apply(
      (0..<700).map { Leader.command(.tick, [], principal: "", key: "old \($0)") })
    leader.tick(after: .hours(25))
    leader.tick(after: .milliseconds(1))
  }
}
