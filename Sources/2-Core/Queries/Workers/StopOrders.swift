public import Messages
public import StateMachine
public import Units

extension StateMachine {
  /// How long one worker is asked to stop an orphan before the choice is made again.
  static let stopTurn = TimeSpan.seconds(30)

  /// Returns the orders for the response to a worker's heartbeat.
  public func stopOrders(for session: RecordID, at now: Instant) -> [StopOrder] {
    guard let index = sessions.index(of: session) else { return [] }
    let turn = (now - .epoch).microseconds / Self.stopTurn.microseconds
    // The order changes with each turn, so that neither a broken worker nor an unreachable host keeps
    // the others waiting.
    func rank(_ slot: Int32, _ worker: Int) -> UInt64 {
      var first = SeededGenerator(seed: executions[slot].token.rawValue &+ turn.magnitude)
      var second = SeededGenerator(seed: first.next() ^ sessions[worker].id.rawValue)
      return second.next()
    }
    let failing = sessions[index].leases.compactMap(executions.slot(of:)).filter {
      executions[$0].stopFailure != nil
    }
    let orphans = sessions.orphans.compactMap(executions.slot(of:)).filter { slot in
      let own = rank(slot, index)
      return mayStop(slot, index)
        && !sessions.sessions.indices.contains { rank(slot, $0) < own && mayStop(slot, $0) }
    }
    var (orders, bytes) = ([StopOrder](), 0)
    for slot in (failing + orphans).sorted(by: { rank($0, index) < rank($1, index) }).prefix(32) {
      guard bytes < 256 << 10, let order = stopOrder(slot, for: index) else { continue }
      orders.append(order)
      bytes += order.encoded().count
    }
    return orders
  }

  private func stopOrder(_ slot: Int32, for index: Int) -> StopOrder? {
    let live = executions[slot]
    guard let launch = live.launch else { return nil }
    var job = commandJob(of: slot) ?? process(of: slot, version: live.version)
    (job.launcher, job.launcherOptions) = (launch.launcher, launch.options)
    var lease = Lease(
      execution: live.id.text, token: live.token.rawValue, job: jobs[job: live.job].name,
      attempt: UInt32(live.attempt))
    lease.describeProcess(of: job)
    lease.launch?.launchId = launch.id
    lease.masking = settings.masking(with: job.masking)
    let newest = jobs[job: live.job].current
    let current = newest < 0 ? job : process(of: slot, version: newest)
    return StopOrder(
      lease: lease,
      currentOptions: current.launcher == launch.launcher
        ? current.launcherOptions : launch.options,
      takeover: live.session != sessions[index].id, elsewhere: !sharesMachine(index, with: slot))
  }
}
