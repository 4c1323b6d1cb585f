internal import Storage
internal import Units

extension Action {
  /// Every word that may begin an action.
  static let verbs = [
    "kill", "stop", "start", "restart", "pause", "resume", "failpoint", "rolling-restart",
    "rolling-upgrade", "burn", "cut", "isolate", "lose", "flap", "delay", "throttle", "stall",
    "swallow", "reset", "corrupt-bytes", "heal", "clock", "drift", "fill-disk", "free-disk",
    "slow-disk", "fail-disk", "power-cut", "corrupt", "wipe", "transfer", "remove", "add", "undo",
    "whole", "led", "random", "limp", "mtu", "hang-disk",
  ]

  init(_ line: inout ScenarioLine) throws(LabError) {
    let verb = line.next()
    switch verb {
    case "kill": self = .kill(try line.selector())
    case "stop": self = .stop(try line.selector())
    case "start": self = .start(try line.selector())
    case "restart": self = .restart(try line.selector())
    case "pause": self = .pause(try line.selector())
    case "resume": self = .resume(try line.selector())
    case "limp":
      let (nodes, stopped, running) = try (line.selector(), line.duration(), line.duration())
      guard min(stopped, running) >= .milliseconds(1), max(stopped, running) <= .seconds(60) else {
        throw line.wrong("the durations of 'limp' must be between 1ms and 1m")
      }
      self = .limp(nodes, stopped: stopped, running: running)
    case "failpoint": self = .failpoint(try line.selector(), try Action.failpoint(&line))
    case "rolling-restart": self = .rollingRestart
    case "rolling-upgrade": self = .rollingUpgrade
    case "burn": self = .burn(try line.number(in: 1...64, "processes"))
    case "cut":
      let link = try line.link()
      self = .cut(link.0, link.1, bothWays: link.bothWays)
    case "isolate": self = .isolate(try line.selector())
    case "lose":
      let percent = try Action.percent(&line)
      let link = try line.link()
      self = .lose(percent: percent, link.0, link.1, bothWays: link.bothWays)
    case "mtu":
      let bytes = try line.number(in: 68...1_499, "bytes")
      let link = try line.link()
      self = .mtu(bytes: bytes, link.0, link.1, bothWays: link.bothWays)
    case "flap":
      let link = try line.link()
      guard line.next() == "every" else {
        throw line.wrong("expected 'every', as in 'flap A -> B every 200ms'")
      }
      let duration = try line.duration()
      guard duration >= .milliseconds(10) else {
        throw line.wrong("the interval of 'flap' must be at least 10ms")
      }
      self = .flap(link.0, link.1, bothWays: link.bothWays, every: duration)
    case "delay", "throttle", "stall", "swallow", "reset", "corrupt-bytes":
      let fault = try Action.proxyFault(verb, &line)
      let link = try line.link()
      self = .proxy(fault, link.0, link.1, bothWays: link.bothWays)
    case "heal": self = .heal
    case "clock": self = .clock(try line.selector(), offset: try line.offset())
    case "drift":
      let nodes = try line.selector()
      let word = line.next()
      guard let rate = Double(word), (0.5...2).contains(rate), abs(rate - 1) >= 0.02 else {
        throw line.wrong(
          """
          invalid clock rate '\(word)': use 0.5 to 0.98 or 1.02 to 2, such as 1.1, so that the \
          drift can be measured
          """)
      }
      self = .drift(nodes, permille: Int((rate * 1_000).rounded()))
    case "fill-disk": self = .fillDisk(try line.selector())
    case "free-disk": self = .freeDisk(try line.selector())
    case "slow-disk":
      let (nodes, delay) = try (line.selector(), line.duration())
      let maximum = line.hasWord("to") ? try line.duration() : nil
      guard delay <= maximum ?? delay else {
        throw line.wrong("the shorter delay must come first, as in 'slow-disk all 300ms to 1.5s'")
      }
      self = .slowDisk(nodes, delay, upTo: maximum)
    case "hang-disk":
      let choices = HungCalls.allCases.map { ($0.rawValue, $0) }
      self = .hangDisk(try line.selector(), try line.choice(choices, "a kind of disk call"))
    case "fail-disk":
      let nodes = try line.selector()
      self = .failDisk(nodes, isOnce: line.hasWord("once"))
    case "power-cut": self = .powerCut(try line.selector())
    case "corrupt":
      let nodes = try line.selector()
      let kind = try line.choice(FileClass.allCases.map { ($0.rawValue, $0) }, "a file class")
      guard line.peek != nil else {
        self = .corrupt(nodes, kind, .bit)
        return
      }
      self = .corrupt(
        nodes, kind, try line.choice(Damage.allCases.map { ($0.rawValue, $0) }, "a kind of damage"))
    case "wipe": self = .wipe(try line.selector())
    case "transfer": self = .transfer(to: try Action.transferTarget(&line))
    case "remove": self = .remove(try line.selector())
    case "add": self = .add
    case "undo": self = .undo
    case "whole": self = .whole(within: try Action.within(&line))
    case "led": self = .led(within: try Action.within(&line))
    case "random": self = .random(try Action.mix(&line))
    case "":
      throw line.wrong("missing action: use one of \(Action.verbs.joined(separator: ", "))")
    default: throw line.unknown(verb, among: Action.verbs, "a fault or an action")
    }
  }

  private static func percent(_ line: inout ScenarioLine) throws(LabError) -> Int {
    let word = line.next()
    guard word.hasSuffix("%"), let value = Int(word.dropLast()), (1...100).contains(value) else {
      throw line.wrong("invalid percentage '\(word)': use 1% to 100%, such as 20%")
    }
    return value
  }

  private static func within(_ line: inout ScenarioLine) throws(LabError) -> TimeSpan {
    guard line.next() == "within" else {
      throw line.wrong("missing time limit: add one, such as 'within 10s'")
    }
    return try line.duration()
  }

  /// Parses the node that should become the leader. Returns nil if the leader chooses its
  /// successor.
  private static func transferTarget(_ line: inout ScenarioLine) throws(LabError) -> Selector? {
    guard line.peek != nil else { return nil }
    let node = try line.selector()
    switch node {
    case .node, .follower, .any, .victim: return node
    case .leader, .followers, .all, .clients:
      throw line.wrong(
        "cannot transfer leadership to '\(node)': name a single node, as in 'transfer n2'")
    }
  }

  /// Parses a failpoint in the form that clusterd accepts, such as `log.written:3=kill`.
  private static func failpoint(_ line: inout ScenarioLine) throws(LabError) -> String {
    let word = line.next()
    let parts = word.split(separator: "=", omittingEmptySubsequences: false)
    guard parts.count == 2, !parts[0].isEmpty else {
      throw line.wrong(
        "invalid failpoint '\(word)': use name[:nth]=kill, =error or =stall:MILLISECONDS")
    }
    let point = parts[0].split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
    let name = String(point[0])
    guard Failpoint(rawValue: name) != nil else {
      throw line.unknown(name, among: Failpoint.allCases.map(\.rawValue), "a failpoint")
    }
    if point.count == 2 {
      // If the hit is never reached, the fault never takes effect.
      guard let nth = Int(point[1]), (1...1_000_000_000).contains(nth) else {
        throw line.wrong("invalid hit number '\(point[1])' for '\(name)': use a number from 1")
      }
    }
    let action = parts[1]
    guard action != "kill", action != "error" else { return word }
    guard action.hasPrefix("stall:") else {
      throw line.wrong(
        "invalid failpoint action '\(action)': use kill, error or stall:MILLISECONDS")
    }
    guard let duration = Int(action.dropFirst(6)), (1...60_000).contains(duration) else {
      throw line.wrong(
        "invalid stall '\(action)': use 1 to 60000 milliseconds, such as stall:20")
    }
    return word
  }

  private static func proxyFault(
    _ verb: String, _ line: inout ScenarioLine
  ) throws(LabError) -> ProxyFault {
    switch verb {
    case "delay": return .delay(try line.duration())
    case "throttle":
      let word = line.next()
      guard word.hasSuffix("/s") else {
        throw line.wrong("invalid bandwidth '\(word)': use a size per second, such as 64KiB/s")
      }
      var size = ScenarioLine(
        path: line.path, number: line.number, words: [String(word.dropLast(2))])
      return .throttle(bytesPerSecond: Int(try size.size(atLeast: .kibibytes(1)).rawValue))
    case "stall": return .stall
    case "swallow": return .swallow
    case "reset": return .reset
    default:
      let word = line.next()
      guard word.hasPrefix("1/"), let count = Int(word.dropFirst(2)),
        (2...1_000_000_000).contains(count)
      else { throw line.wrong("invalid fraction of bytes '\(word)': use 1/N, such as 1/10000") }
      return .corrupt(oneIn: count)
    }
  }

  /// Parses the arguments of a step such as `random kill,pause,cut every 1s..3s for 60s`.
  private static func mix(_ line: inout ScenarioLine) throws(LabError) -> RandomMix {
    let names = RandomMix.Kind.allCases
    var kinds: [RandomMix.Kind] = []
    for word in line.next().split(separator: ",") {
      guard let kind = RandomMix.Kind(rawValue: String(word)) else {
        throw line.unknown(
          String(word), among: names.map(\.rawValue), "a fault that 'random' supports")
      }
      kinds.append(kind)
    }
    if let packets = kinds.first(where: { $0.network == Scenario.Network.namespaces }),
      let bytes = kinds.first(where: { $0.network == Scenario.Network.proxies })
    {
      throw line.wrong(
        """
        '\(packets.rawValue)' needs 'network namespaces', but '\(bytes.rawValue)' needs \
        'network proxies': use two scenarios
        """)
    }
    if let full = kinds.first(where: { $0.disk == .memory }),
      let ext4 = kinds.first(where: { $0.disk == .ext4 })
    {
      throw line.wrong(
        """
        '\(full.rawValue)' needs 'disk memory', but '\(ext4.rawValue)' needs 'disk ext4': use \
        two scenarios
        """)
    }
    guard !kinds.isEmpty, line.next() == "every" else {
      throw line.wrong(
        "expected faults and 'every', as in 'random kill,pause every 1s..3s for 60s'")
    }
    let word = line.next()
    guard let dots = word.firstRange(of: ".."),
      let first = ScenarioLine.duration(String(word[..<dots.lowerBound])),
      let last = ScenarioLine.duration(String(word[dots.upperBound...])), first <= last,
      first >= .milliseconds(100)
    else {
      throw line.wrong(
        "invalid range of durations '\(word)': use a range from 100ms up, such as 1s..3s")
    }
    guard line.next() == "for" else {
      throw line.wrong("missing duration: add one, such as 'for 60s'")
    }
    return RandomMix(
      kinds: kinds, every: first.microseconds...last.microseconds, duration: try line.duration())
  }

  /// The network and the disk that the action needs.
  var needs: (network: Scenario.Network?, disk: DiskNeed?) {
    switch self {
    case .cut, .isolate, .lose, .mtu, .flap: (.namespaces, nil)
    case .proxy: (.proxies, nil)
    case .fillDisk, .freeDisk: (nil, .memory)
    case .powerCut: (nil, .ext4)
    case .random(let mix):
      (mix.kinds.lazy.compactMap(\.network).first, mix.kinds.lazy.compactMap(\.disk).first)
    default: (nil, nil)
    }
  }

  enum DiskNeed: Hashable {
    case ext4
    case memory
  }

  /// Whether libfaketime must be loaded from the start.
  var needsFakeClock: Bool {
    switch self {
    case .clock, .drift: true
    case .random(let mix): mix.kinds.contains(.clock) || mix.kinds.contains(.drift)
    default: false
    }
  }

  /// Whether `libSlowDisk.so` must be loaded from the start.
  var needsSlowDisk: Bool {
    switch self {
    case .slowDisk, .hangDisk, .failDisk: true
    case .random(let mix): mix.kinds.contains(.slow) || mix.kinds.contains(.failDisk)
    default: false
    }
  }

  var selectors: [Selector] {
    switch self {
    case .kill(let nodes), .stop(let nodes), .start(let nodes), .restart(let nodes),
      .pause(let nodes), .resume(let nodes), .failpoint(let nodes, _), .restartArmed(let nodes, _),
      .isolate(let nodes), .limp(let nodes, _, _), .hangDisk(let nodes, _),
      .clock(let nodes, _), .drift(let nodes, _), .fillDisk(let nodes), .freeDisk(let nodes),
      .slowDisk(let nodes, _, _), .failDisk(let nodes, _), .powerCut(let nodes),
      .corrupt(let nodes, _, _), .wipe(let nodes), .remove(let nodes):
      [nodes]
    case .cut(let from, let to, _), .lose(_, let from, let to, _), .mtu(_, let from, let to, _),
      .flap(let from, let to, _, _), .proxy(_, let from, let to, _):
      [from, to]
    case .transfer(let target?): [target]
    default: []
    }
  }

  /// The names of this action's random faults that destroy a node's data, so that only the other
  /// nodes still have it.
  var losesData: [String] {
    guard case .random(let mix) = self else { return [] }
    return mix.kinds.filter { [.wipe, .corrupt, .replace].contains($0) }.map(\.rawValue)
  }

  /// Whether a node loses its disk.
  var wipes: Bool {
    switch self {
    case .wipe: true
    case .random(let mix): mix.kinds.contains(.wipe)
    default: false
    }
  }

  /// Whether the action is possible on a cluster that the harness did not start.
  var worksFromOutside: Bool {
    switch self {
    // The nodes of an existing cluster are not named `n1`, `n2` and so on.
    case .transfer(let target): target == nil
    case .undo, .heal, .whole, .led: true
    default: false
    }
  }
}
