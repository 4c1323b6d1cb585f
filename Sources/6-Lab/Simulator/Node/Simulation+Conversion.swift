import Conversion
import Journal
import Messages
import Queries
import Raft
import Replica
import StateMachine
import Units

/// The steps of a node that converts its state. A trial has a term, and discards its result.
enum ConversionStep {
  case copy(through: LogIndex, trialIn: Term?)
  case replay(SimulatedStore, through: LogIndex, trialIn: Term?, storeGeneration: Int)
  case report
}

/// Gives a cluster the data of an earlier release, and converts that data as a real node does.
extension Simulation {
  // MARK: Earlier data

  /// The number of entries at the end of `earlierLog` that only some nodes have.
  private static let uncommittedEntries = 3

  /// Returns the entries that an earlier release wrote after the first configuration.
  func earlierLog(of members: [Member]) -> [JournalEntry] {
    report.count(.earlierData)
    let raise = RaiseVersionCommand(StateMachine.oldestVersion - 1)
    var commands = [Command(CommandHeader(.raiseVersion), body: raise.encoded())]
    for number in 0..<Int(random.disk.draw(1...8)) + Simulation.uncommittedEntries {
      let member = members[number % members.count]
      let record = MemberRecord(
        node: member.id, name: "node\(member.id.rawValue)", address: member.address)
      commands.append(Command(CommandHeader(.setMember), body: MemberCommand(record).encoded()))
    }
    oracle.assumeCommitted(1 + commands.count - Simulation.uncommittedEntries)
    return commands.enumerated().map { number, command in
      var batch = CommandBatch()
      batch.append(command)
      batch.stamp(time: NodeClock.start + .milliseconds(Int64(number)), seed: UInt64(number))
      return JournalEntry(
        term: Term(1), index: LogIndex(UInt64(number + 2)), kind: EntryKind.command.rawValue,
        payload: batch.bytes)
    }
  }

  /// Applies some of the committed entries to a node's store, and returns the entries of the node's log.
  func writeEarlierStore(
    _ log: [JournalEntry], _ founding: RestoredState, to store: inout SimulatedStore
  ) -> [JournalEntry] {
    guard !log.isEmpty else { return [] }
    // A node that crashed before its first flush has an empty store.
    if random.disk.happens(700) {
      let applied = random.disk.draw(1...UInt64(log.count - Simulation.uncommittedEntries))
      var machine = StateMachine()
      machine.advance(index: LogIndex(1), term: Term(1))
      let entries = log.prefix(Int(applied)).map {
        LogFollower.Entry(index: $0.index, term: $0.term, batch: $0.payload)
      }
      convert(machine, entries, into: &store, founding.configurations)
    }
    return log.dropLast(Int(random.disk.draw(0...UInt64(Simulation.uncommittedEntries))))
  }

  // MARK: Converting

  func run(_ step: ConversionStep, at index: Int) {
    let node = nodes[index]
    switch step {
    case .copy(let last, let term):
      // A checkpoint flushes the store.
      node.disk.store.flush()
      continueLater(
        .replay(
          node.disk.store, through: last, trialIn: term, storeGeneration: node.storeGeneration),
        at: index)
    case .replay(var store, let last, let term, let generation):
      // Another leader's snapshot may have replaced the store during a trial.
      guard generation == node.storeGeneration,
        let machine = replay(through: last, into: &store, at: index)
      else { return }
      if let term {
        self.step(index, .conversionTried(term, machine.time))
        return interrupt(index, within: 20_000)
      }
      (node.disk.store, node.installing) = (store, (machine.position, machine))
      node.storeGeneration += 1
      continueLater(.report, at: index)
    case .report:
      guard let machine = node.installing.take()?.machine else { return }
      report.statistics.conversions += 1
      report.note("\(node.id) has converted its state up to \(machine.position)", now)
      self.step(index, .converted(machine))
      interrupt(index, within: 100_000)
    }
  }

  private func continueLater(_ step: ConversionStep, at index: Int) {
    let delay = random.disk.draw(100...(isHealed || mix.isSteady ? 20_000 : 300_000))
    queue.add(
      .state(index, generation: nodes[index].generation, .conversion(step)),
      at: now + .microseconds(Int64(delay)))
    interrupt(index, within: delay)
  }

  /// Sometimes ends the node's process or its leadership within so many microseconds. Faults at random
  /// times would rarely hit the steps of a conversion.
  private func interrupt(_ index: Int, within limit: UInt64) {
    guard !isHealed, !pausesFaults, mix.rate(.kill) > 0,
      random.disk.happens(mix.rate(.earlierData) / 2)
    else {
      return
    }
    let time = now + .microseconds(Int64(random.disk.draw(0...limit)))
    let generation = nodes[index].generation
    if random.disk.happens(500) {
      report.count(.kill)
      queue.add(.death(index, generation: generation), at: time)
    } else {
      queue.add(.input(at: index, generation: generation, .transferLeadership(to: nil)), at: time)
    }
  }

  /// Converts the store with the node's log, and returns the state that is loaded from the result.
  private func replay(through last: LogIndex, into store: inout SimulatedStore, at index: Int)
    -> StateMachine?
  {
    let node = nodes[index]
    do {
      let machine = try store.load(knows: node.build)
      var entries: [LogFollower.Entry] = []
      while case let next = (entries.last?.index ?? machine.index).next(), next <= last {
        guard let page = try node.disk.log.read(from: next, through: last, maxBytes: 1 << 20) else {
          fail("\(node.id) cannot convert, because its log lacks entry \(next)")
          return nil
        }
        entries += page.map {
          LogFollower.Entry(
            index: $0.header.index, term: $0.header.term,
            batch: $0.header.kind == .command ? Simulation.personalize($0.payload, node.id) : nil)
        }
      }
      convert(
        machine, entries, into: &store, node.disk.configurations.list.filter { $0.index <= last })
      return try store.load(knows: node.build)
    } catch is SimulatedLog.ReadFailure {
      report.note("\(node.id) reads damaged data while it converts", now)
      queue.add(.death(index, generation: node.generation), at: now)
    } catch {
      fail("\(node.id) cannot load a state that it converts: \(error)")
    }
    return nil
  }

  /// Gives a barrier a seed that depends on the node. Conversions on different nodes then have different
  /// digests, as they do with real data, and the oracle notices a node that keeps a superseded one.
  private static func personalize(_ batch: Bytes, _ node: NodeID) -> Bytes {
    guard var reader = CommandBatchReader(batch),
      reader.next()?.kind == CommandKind.convert.rawValue
    else { return batch }
    var barrier = CommandBatch()
    barrier.append(Command(CommandHeader(.convert, principal: Release.version), body: []))
    barrier.stamp(time: reader.time, seed: node.rawValue)
    return barrier.bytes
  }

  private func convert(
    _ machine: StateMachine, _ entries: [LogFollower.Entry], into store: inout SimulatedStore,
    _ configurations: [PlacedConfiguration]
  ) {
    var converter = Converter(machine)
    var changes: [Change] = []
    for entry in entries {
      var output = ApplyOutput(wantsAnswers: false)
      converter.apply(index: entry.index, term: entry.term, batch: entry.batch, into: &output)
      changes += output.changes
      if let unknown = output.unknown { return fail("a conversion met \(unknown)") }
    }
    if let difference = converter.difference { fail("a conversion failed: \(difference)") }
    changes.append(Change(key: Keys.meta, value: converter.machine.metaRecord(), isFresh: false))
    store.write(unsorted: changes, configurations)
    store.flush()
  }
}
