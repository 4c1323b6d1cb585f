import Raft
import Units

extension ScriptCluster {
  /// Runs one command. Scripts/README.md lists the commands.
  package func run(_ words: [String]) {
    guard let verb = words.first else { return }
    isQuiet = words.last == "quietly"
    let arguments = words.dropFirst().filter { $0 != "quietly" }
    switch verb {
    case "cluster": createCluster(arguments)
    case "limit": setLimit(arguments)
    case "start":
      guard !nodes.isEmpty else { return refuse("there are no nodes to start: add some first") }
      for index in nodes.indices where nodes[index].raft == nil { start(index) }
    case "deliver": deliver(arguments)
    case "drop": drop(arguments)
    case "cut": blockedLinks.formUnion(arguments)
    case "heal": blockedLinks = []
    case "double":
      guard let index = messageIndex(arguments), network.indices.contains(index) else {
        return refuse("no such message is in flight")
      }
      network.append(network[index])
    case "save": saved += network.filter { arguments.contains("\($0.from)>\($0.to)") }
    case "repeat":
      network += saved
      saved = []
    case "wait": wait(arguments)
    case "logs": showLogs()
    case "peers": showPeers()
    case "members": showMembers()
    case "disks": showDisks()
    case "network":
      for (index, message) in network.enumerated() { report(.underWay(index, message)) }
    default: runOnNode(verb, arguments)
    }
  }

  private func runOnNode(_ verb: String, _ arguments: [String]) {
    guard let name = arguments.first, let index = nodeIndex(name) else {
      return refuse("cannot '\(verb)': no such node")
    }
    let rest = Array(arguments.dropFirst())
    switch verb {
    case "log", "term", "damage", "forget", "crash", "wipe", "restart", "hold":
      prepareNode(verb, index, rest)
    default:
      guard nodes[index].raft != nil || verb == "sync" else {
        return refuse("cannot '\(verb)': \(name) is down")
      }
      stepNode(verb, index, rest)
    }
  }

  /// Runs a command that changes a node from outside, whether the node is running or not.
  private func prepareNode(_ verb: String, _ index: Int, _ rest: [String]) {
    let numbers = rest.compactMap(UInt64.init)
    switch verb {
    case "log": setLog(index, rest)
    case "term": setTerm(index, Term(numbers.first ?? 0))
    case "damage": damage(index, numbers.map { LogIndex($0) })
    case "forget": loseEntries(index, LogIndex(numbers.first ?? 0))
    case "hold": nodes[index].isHeld = true
    case "wipe":
      nodes[index].raft = nil
      nodes[index].incarnation = Incarnation(nodes[index].incarnation.rawValue + 100)
      nodes[index].disk = SimulatedDisk(RestoredState())
    default:
      if nodes[index].raft != nil || verb == "crash" {
        nodes[index].raft = nil
        nodes[index].disk.crash(survivors: numbers.first.map { Int(clamping: $0) } ?? 0)
      }
      if verb == "restart" { start(index) }
    }
  }

  private func stepNode(_ verb: String, _ index: Int, _ rest: [String]) {
    switch verb {
    case "repair": repair(index, rest.compactMap(UInt64.init).map { LogIndex($0) })
    case "fire": fireAlarms(index)
    case "ring": fireAlarm(index)
    case "sync":
      nodes[index].isHeld = !rest.isEmpty
      sync(index, count: rest.first.flatMap(Int.init) ?? .max)
    case "propose": propose(index, rest)
    case "read":
      proposals += 1
      step(index, .read(ReadID(proposals)))
    case "lose":
      guard let peer = id(rest.first) else {
        return refuse("cannot report a lost connection: no such peer")
      }
      step(index, .connectionLost(peer))
    case "stall":
      let duration = TimeSpan.milliseconds(rest.first.flatMap(Int64.init) ?? 0)
      now = now + duration
      step(index, .stalled(duration))
    case "transfer":
      guard let name = rest.first else { return step(index, .transferLeadership(to: nil)) }
      guard let target = id(name) else { return refuse("cannot transfer to \(name): no such node") }
      step(index, .transferLeadership(to: target))
    case "change": change(index, rest)
    case "compact": compact(index, upTo: rest.first)
    case "snapshot": streamSnapshot(from: index, to: rest.first)
    default: refuse("unknown command '\(verb)'")
    }
  }

  private func refuse(_ why: String) { report(.refused(why)) }

  private func id(_ name: String?) -> NodeID? { name.flatMap(nodeIndex).map { nodes[$0].id } }

  var hasNodes: Bool { !nodes.isEmpty }

  /// `cluster 3` creates three voters; `cluster 3 of 4` adds a node that is not a member.
  private func createCluster(_ arguments: [String]) {
    let numbers = arguments.compactMap(UInt64.init)
    guard let voters = numbers.first, (1...15).contains(voters), (numbers.last ?? 1) <= 30 else {
      return refuse("a cluster must have 1 to 15 voters and at most 15 non-members")
    }
    nodes = []
    network = []
    blockedLinks = []
    let members = (1...voters).map { Member(id: NodeID($0), incarnation: Incarnation($0)) }
    for number in 1...(numbers.last ?? voters) {
      let state = number <= voters ? SimulatedDisk.founding(members) : RestoredState()
      nodes.append(
        Node(id: NodeID(number), incarnation: Incarnation(number), disk: SimulatedDisk(state)))
    }
  }

  /// `log n1 1 1 4 4` gives the terms of the node's entries; the first entry is the configuration.
  private func setLog(_ position: Int, _ arguments: [String]) {
    let terms = arguments.compactMap(UInt64.init).map(Term.init)
    var state = nodes[position].disk.state
    guard nodes[position].starts == 0, state.entries.count == 1, terms.first == Term(1),
      zip(terms, terms.dropFirst()).allSatisfy({ $0 <= $1 })
    else {
      return refuse(
        """
        a log can only be set once, on a voter that has not started; its terms must begin with \
        1 and never decrease
        """)
    }
    for (offset, term) in terms.enumerated().dropFirst() {
      state.entries.append(
        EntryHeader(term: term, index: LogIndex(UInt64(offset + 1)), kind: .command, size: 8))
    }
    state.hardState = HardState(term: terms.last ?? Term(1))
    nodes[position].disk = SimulatedDisk(state)
  }

  private func setTerm(_ index: Int, _ term: Term) {
    let last = nodes[index].disk.state.entries.last?.term ?? .zero
    guard nodes[index].starts == 0, term >= last else {
      return refuse(
        """
        a term can only be set before the node starts, and must be at least the term of its \
        last entry
        """)
    }
    nodes[index].disk.setTerm(term)
  }

  private func damage(_ position: Int, _ indexes: [LogIndex]) {
    let state = nodes[position].disk.state
    let commands = state.entries.filter { $0.kind != .configuration && $0.index > state.applied }
    guard nodes[position].raft == nil,
      indexes.allSatisfy({ index in
        commands.contains { $0.index == index } && !state.damaged.contains(index)
      })
    else {
      return refuse(
        """
        only a node that is down can be damaged, and only in intact, unapplied entries that are \
        not configurations
        """)
    }
    nodes[position].disk.damage(indexes)
  }

  private func loseEntries(_ position: Int, _ index: LogIndex) {
    let state = nodes[position].disk.state
    guard nodes[position].raft == nil, index > state.base.index, index > state.applied,
      state.entries.contains(where: { $0.index == index })
    else {
      return refuse(
        "only a node that is down can forget entries, starting at an unapplied entry of its log")
    }
    nodes[position].disk.loseEntries(from: index)
  }

  private func setLimit(_ arguments: [String]) {
    guard arguments.count == 2, let value = Int(arguments[1]),
      value > 0 || arguments[0] == "electionJitter"
    else { return refuse("a limit needs a name and a number greater than 0") }
    switch arguments[0] {
    case "appendEntries": limits.appendEntries = value
    case "inflightMessages": limits.inflightMessages = value
    case "uncommittedBytes": limits.uncommittedBytes = ByteCount(UInt64(value))
    case "electionJitter": limits.electionJitter = .milliseconds(Int64(value))
    default: refuse("unknown limit '\(arguments[0])'")
    }
  }

  /// Parses a message reference: `#2` is the third message in flight.
  private func messageIndex(_ arguments: [String]) -> Int? {
    arguments.first { $0.hasPrefix("#") }.flatMap { Int($0.dropFirst()) }
  }

  /// `deliver`, `deliver 3`, `deliver n1>n2`, or `deliver #2`.
  private func deliver(_ arguments: [String]) {
    if let index = messageIndex(arguments) {
      guard network.indices.contains(index) else {
        return refuse("message \(index) is not in flight")
      }
      return deliver(at: index)
    }
    let count = arguments.first.flatMap(Int.init) ?? .max
    let links = Set(arguments.filter { $0.contains(">") })
    var done = 0
    while done < count,
      deliverOne({ links.isEmpty || links.contains("\($0.from)>\($0.to)") })
    {
      done += 1
    }
  }

  private func drop(_ arguments: [String]) {
    if let index = messageIndex(arguments) {
      guard network.indices.contains(index) else {
        return refuse("message \(index) is not in flight")
      }
      network.remove(at: index)
      return
    }
    network.removeAll { arguments.isEmpty || arguments.contains("\($0.from)>\($0.to)") }
  }

  private func wait(_ arguments: [String]) {
    guard let duration = arguments.first.flatMap(Int64.init) else {
      return refuse("'wait' requires a number of milliseconds")
    }
    wait(until: now + .milliseconds(duration), delivering: !arguments.contains("undelivered"))
  }

  private func fireAlarms(_ index: Int) {
    // An alarm may fire early and only request the next one.
    for _ in 0..<8 {
      guard nodes[index].alarm != .distantFuture else { return report(.shown("no alarm is set")) }
      let before = network.count
      fireAlarm(index)
      if network.count != before { return }
    }
  }

  /// Advances time to the node's next alarm.
  private func fireAlarm(_ index: Int) {
    guard nodes[index].alarm != .distantFuture else { return report(.shown("no alarm is set")) }
    now = max(now, nodes[index].alarm)
    nodes[index].alarm = .distantFuture
    step(index, .timerFired)
  }

  /// `propose n1 3 of 100` proposes three entries of 100 bytes; the default is 8 bytes.
  private func propose(_ index: Int, _ arguments: [String]) {
    let count = arguments.first.flatMap(Int.init) ?? 1
    guard (1...4_096).contains(count) else {
      return refuse("cannot propose \(count) entries: use 1 to 4096")
    }
    let size = arguments.count == 3 ? UInt32(arguments[2]) ?? 8 : 8
    let wanted = (0..<count).map { _ in
      proposals += 1
      return Proposal(id: ProposalID(proposals), size: size)
    }
    step(index, .propose(wanted))
  }

  /// Repairs entries, as if their bodies had been fetched from other nodes.
  private func repair(_ index: Int, _ indexes: [LogIndex]) {
    let damaged = nodes[index].disk.state.damaged
    guard !indexes.isEmpty, indexes.allSatisfy({ damaged.contains($0) }) else {
      return refuse("only damaged entries can be repaired")
    }
    nodes[index].disk.repair(indexes)
    step(index, .repaired(indexes))
  }

  /// `change n1 voters n1 n2 learners n4+ n5`: a plus marks a learner for promotion. `change n1 on
  /// 3 …` bases the change on the configuration at index 3.
  private func change(_ index: Int, _ arguments: [String]) {
    guard let placed = nodes[index].raft?.configuration else { return }
    let base = arguments.first == "on" ? arguments.dropFirst().first.flatMap(UInt64.init) : nil
    var voters: [Member] = []
    var learners: [Learner] = []
    var isLearner = false
    for word in arguments {
      if word == "voters" || word == "learners" {
        isLearner = word == "learners"
      } else if let id = id(word.replacing("+", with: "")) {
        let known = nodes.first { $0.id == id }
        let member = Member(
          id: id, incarnation: known?.incarnation ?? Incarnation(id.rawValue))
        if isLearner {
          learners.append(Learner(member, promotes: word.hasSuffix("+")))
        } else {
          voters.append(member)
        }
      } else if word.hasPrefix("n") {
        return refuse("cannot change members: there is no node '\(word)'")
      }
    }
    proposals += 1
    step(
      index,
      .proposeConfiguration(
        ConfigurationChange(
          id: ProposalID(proposals), basedOn: base.map { LogIndex($0) } ?? placed.index,
          voters: voters, learners: learners)))
  }

  private func compact(_ position: Int, upTo text: String?) {
    guard let index = text.flatMap(UInt64.init).map({ LogIndex($0) }),
      let raft = nodes[position].raft,
      index > raft.base.index, index <= raft.appliedIndex, index <= raft.durableIndex
    else { return refuse("a log can only be compacted up to an entry that is applied and durable") }
    nodes[position].disk.write(.flush(index))
    nodes[position].disk.write(.compact(upTo: index))
    step(position, .logCompacted(upTo: index))
  }

  /// Delivers the leader's newest snapshot.
  private func streamSnapshot(from index: Int, to name: String?) {
    guard let raft = nodes[index].raft, raft.role == .leader,
      let meta = raft.snapshotMeta(at: raft.appliedIndex),
      let target = name.flatMap(self.nodeIndex), nodes[target].raft != nil
    else { return refuse("a snapshot must be sent by the leader to a running node") }
    step(target, .snapshotReceived(meta, from: raft.id, term: raft.term))
    step(index, .snapshotSent(to: nodes[target].id, meta.position))
  }

  private func showLogs() {
    for node in nodes {
      guard let raft = node.raft else {
        report(.shown("\(node.id) is down"))
        continue
      }
      var words = [
        "\(raft.id)", "term \(raft.term)", raft.role.text, "commit \(raft.commitIndex):",
      ]
      if raft.base != .zero { words.append("…\(raft.base)") }
      var index = raft.base.index.next()
      while let header = raft.header(at: index) {
        words.append(header.text)
        index = index.next()
      }
      report(.shown(words.joined(separator: " ")))
    }
  }

  private func showMembers() {
    for node in nodes {
      if let raft = node.raft { report(.shown("\(node.id): \(raft.configuration.text)")) }
    }
  }

  /// Shows what a crash would leave on the disks.
  private func showDisks() {
    for node in nodes {
      let state = node.disk.state
      var words = ["\(node.id)'s disk: term \(state.hardState.term)"]
      if let vote = state.hardState.vote { words.append("vote \(vote)") }
      if state.base != .zero { words.append("…\(state.base)") }
      words += state.entries.map {
        $0.text + (state.damaged.contains($0.index) ? " (damaged)" : "")
      }
      report(.shown(words.joined(separator: " ")))
    }
  }

  private func showPeers() {
    for node in nodes {
      guard let raft = node.raft, raft.role == .leader else { continue }
      for peer in raft.peers where peer.id != raft.id {
        let text =
          "\(raft.id) sees \(peer.id): \(peer.isVoter ? "voter" : "learner"), "
          + "\(peer.replication.rawValue), match \(peer.match), next \(peer.next)"
          + (peer.isActive ? "" : ", silent")
        report(.shown(text))
      }
    }
  }
}
