internal import Units

extension Scenario {
  /// Reads a scenario file.
  ///
  /// Each line has one statement, and `#` begins a comment. `docs/internals/fault-injection.md` has
  /// the grammar.
  ///
  /// - Throws: an error with the file and line, for an unknown word (with the closest known one),
  ///   or an invalid duration, number, node or rate.
  public init(path: String) throws {
    guard let bytes = System.read(path, limit: Scenario.maximum + 1) else {
      throw LabError(.noInput, "cannot read \(path): \(System.lastError)")
    }
    guard bytes.count <= Scenario.maximum else {
      throw LabError(.data, "\(path) is not a valid scenario: it is larger than 1 MiB")
    }
    let text: Bytes
    do throws(TextFileDecoder.Unreadable) {
      text = try TextFileDecoder.utf8(bytes)
    } catch {
      throw LabError(.data, "\(path):\(error.line): \(error.what); \(error.hint)")
    }
    guard !text.contains(0) else {
      throw LabError(.data, "\(path) is not a valid scenario: it is not a text file")
    }
    try self.init(parsing: String(decoding: text, as: UTF8.self), path: path)
  }

  public init(parsing text: String, path: String) throws {
    self.init()
    self.path = path
    var base = path[...]
    if let slash = base.lastIndex(of: "/") { base = base[base.index(after: slash)...] }
    name = base.hasSuffix(".scenario") ? String(base.dropLast(9)) : String(base)
    var seen: [String: Int] = [:]
    // Swift treats "\r\n" as one character, which is not equal to "\n".
    let lines = text.split(omittingEmptySubsequences: false) { $0 == "\n" || $0 == "\r\n" }
    for (offset, raw) in lines.enumerated() {
      let code = raw.split(separator: "#", maxSplits: 1, omittingEmptySubsequences: false)[0]
      let words = code.split { $0 == " " || $0 == "\t" || $0 == "\r" }.map(String.init)
      guard !words.isEmpty else { continue }
      var line = ScenarioLine(path: path, number: offset + 1, words: words)
      let keyword = line.next()
      if Scenario.once.contains(keyword) {
        if let first = seen[keyword] {
          throw line.wrong(
            "'\(keyword)' may appear only once, and already appears in line \(first)")
        }
        seen[keyword] = line.number
      }
      try parse(keyword, &line)
    }
    steps = steps.enumerated().sorted { left, right in
      (left.element.time, left.offset) < (right.element.time, right.offset)
    }.map(\.element)
    try check()
    try addSyncsToLimits()
  }

  private mutating func addSyncsToLimits() throws(LabError) {
    var delay = TimeSpan.zero
    for case .slowDisk(_, let own, let maximum) in steps.map(\.action) {
      delay = max(delay, maximum ?? own)
    }
    for (index, limit) in limits.enumerated() where limit.syncs > 0 {
      guard delay > .zero else {
        throw ScenarioLine(path: path, number: limit.line, words: [])
          .wrong("a limit in syncs needs a 'slow-disk' step")
      }
      limits[index].maximum += Double(limit.syncs) * Double(delay.microseconds) / 1_000
    }
  }

  /// The maximum size of a file, in bytes.
  private static let maximum = 1 << 20

  private static let once: Set<String> = [
    "about", "nodes", "network", "disk", "tries", "warm-up", "length", "recovery", "flush",
  ]
  static let keywords = [
    "about", "nodes", "network", "disk", "tries", "warm-up", "length", "recovery", "load", "job",
    "flush", "at", "expect",
  ]

  private mutating func parse(_ keyword: String, _ line: inout ScenarioLine) throws(LabError) {
    switch keyword {
    case "about": about = line.rest()
    case "nodes": nodes = try line.number(in: 1...7, "nodes")
    case "network":
      network = try line.choice(Network.allCases.map { ($0.rawValue, $0) }, "a network type")
      networkLine = line.number
    case "disk":
      disk = try Scenario.disk(&line)
      diskLine = line.number
    case "tries": tries = try line.number(in: 1...100_000, "tries")
    case "warm-up": warmUp = try line.duration()
    case "length": length = try line.duration()
    case "recovery": recovery = try line.duration()
    case "flush": flushInterval = try line.duration()
    case "load":
      let load = try Scenario.load(&line)
      if load.isStock { stockLine = line.number }
      loads.append(load)
    case "job":
      if try line.choice([("without-contact", false), ("once", true)], "a job setting") {
        startsOnce = true
      } else {
        withoutContact = try line.duration()
      }
    case "at":
      let time = try line.duration()
      let text = line.words.dropFirst(line.position).joined(separator: " ")
      let action = try Action(&line)
      steps.append(Step(time: time, action: action, line: line.number, text: text))
    case "expect": limits.append(try Scenario.limit(&line))
    default: throw line.unknown(keyword, among: Scenario.keywords, "a statement")
    }
    try line.end()
  }

  private static func disk(_ line: inout ScenarioLine) throws(LabError) -> Disk {
    switch try line.choice(["plain", "ext4", "memory"].map { ($0, $0) }, "a disk type") {
    case "ext4": .ext4(try line.size(atLeast: .mebibytes(64)))
    case "memory": .memory(try line.size(atLeast: .mebibytes(32)))
    default: .plain
    }
  }

  private static func load(_ line: inout ScenarioLine) throws(LabError) -> Load {
    let kinds = [
      "enqueue", "closed", "stock", "workers", "schedule", "define", "read", "publish", "consumers",
      "commands",
    ]
    switch try line.choice(kinds.map { ($0, $0) }, "a load type") {
    case "enqueue":
      let rate = try line.rate()
      let size = line.hasWord("of") ? try line.size(atLeast: .kibibytes(1)) : .kibibytes(0)
      guard size <= .mebibytes(1) else {
        throw line.wrong("a payload must be at most 1MiB, but is \(size)")
      }
      let delay = line.hasWord("delayed") ? try line.duration() : .zero
      // The end of a run waits for the delayed executions.
      guard delay <= .seconds(60) else {
        throw line.wrong("'delayed' must be at most 1m, but is \(delay)")
      }
      return .enqueue(rate: rate, bytes: Int(size.rawValue), delay: delay)
    case "commands":
      var nodes: [Int] = []
      repeat {
        guard line.peek != nil, case .node(let index) = try line.selector() else {
          throw line.wrong("expected the names of nodes, as in 'load commands n2 n3'")
        }
        nodes.append(index)
      } while line.peek != nil
      return .commands(nodes: nodes)
    case "closed": return .closed(clients: try line.number(in: 1...1_000, "clients"))
    case "stock": return .stock(rate: try line.rate())
    case "workers":
      let count = try line.number(in: 1...64, "workers")
      var (holding, dying) = (TimeSpan.zero, TimeSpan.zero)
      if line.peek == "holding" {
        _ = line.next()
        holding = try line.duration()
        // The end of a run waits for leases that are still held.
        guard holding <= .seconds(60) else {
          throw line.wrong("'holding' must be at most 1m, but is \(holding)")
        }
      }
      if line.peek == "dying" {
        _ = line.next()
        guard line.next() == "every" else {
          throw line.wrong("expected 'every', as in 'dying every 2s'")
        }
        dying = try line.duration()
        guard dying >= .milliseconds(200) else {
          throw line.wrong("the interval of 'dying' must be at least 200ms, but is \(dying)")
        }
      }
      return .workers(count, holding: holding, dying: dying)
    case "define": return .define(rate: try line.rate())
    case "read": return .read(rate: try line.rate())
    case "publish": return .publish(rate: try line.rate())
    case "consumers": return .consumers
    default: return .schedule
    }
  }

  private static func limit(_ line: inout ScenarioLine) throws(LabError) -> Limit {
    let statistic = try line.choice(Statistic.allCases.map { ($0.rawValue, $0) }, "a statistic")
    let sign = line.next()
    guard sign == "<=" || (sign == "=" && !statistic.isTime) else {
      throw line.wrong("invalid operator '\(sign)' for '\(statistic.rawValue)': use '<='")
    }
    let maximum =
      statistic.isTime
      ? Double(try line.duration().microseconds) / 1_000
      : Double(try line.number(in: 0...1_000_000_000, "occurrences"))
    var limit = Limit(statistic: statistic, maximum: maximum, line: line.number)
    if statistic.isTime, line.hasWord("+") {
      let count = try line.number(in: 1...100, "writes or syncs")
      switch line.next() {
      case "writes": limit.writes = count
      case "syncs": limit.syncs = count
      default: throw line.wrong("missing unit: use '+ \(count) writes' or '+ \(count) syncs'")
      }
    }
    return limit
  }

  /// Checks the rules that involve several lines.
  private func check() throws(LabError) {
    var (hasRemoved, hasVictim) = (false, false)
    for step in steps {
      let line = ScenarioLine(path: path, number: step.line, words: [])
      let needs = step.action.needs
      if let wanted = needs.network, network != wanted {
        throw line.wrong("'\(step.text)' needs 'network \(wanted.rawValue)'")
      }
      switch (needs.disk, disk) {
      case (.ext4, .ext4), (.memory, .memory), (nil, _): break
      case (.ext4, _): throw line.wrong("'\(step.text)' needs 'disk ext4 SIZE'")
      case (.memory, _): throw line.wrong("'\(step.text)' needs 'disk memory SIZE'")
      }
      if let lost = step.action.losesData.first, nodes < 3 {
        throw line.wrong(
          "'\(lost)' needs three nodes, so that the others still have the data that it destroys")
      }
      if network == .namespaces, step.action.wipes {
        throw line.wrong(
          """
          'wipe' needs 'network loopback' or 'network proxies', because a wiped node on another \
          machine can rejoin only with a certificate, or through 'remove' and 'add'
          """)
      }
      for case .node(let index) in step.action.selectors where index >= nodes {
        throw line.wrong("node n\(index + 1) does not exist: the scenario has \(nodes) nodes")
      }
      let selectors = step.action.selectors
      guard hasVictim || !selectors.contains(.victim) else {
        throw line.wrong("'victim' is not defined yet: an earlier step must select a node")
      }
      hasVictim = hasVictim || selectors.contains { $0 != .victim && $0 != .clients }
      if case .remove = step.action { hasRemoved = true }
      if step.action == .add, !hasRemoved {
        throw line.wrong(
          "'add' replaces a removed node, so it needs an earlier 'remove'")
      }
    }
    for index in workerNodes where index >= nodes {
      throw LabError(
        .data, "\(path): 'load commands' names n\(index + 1), but the scenario has \(nodes) nodes")
    }
    let makesExecutions = loads.contains {
      switch $0 {
      case .enqueue, .closed: true
      default: false
      }
    }
    let reads = loads.contains { if case .read = $0 { true } else { false } }
    guard !reads || makesExecutions else {
      throw LabError(
        .data, "\(path): 'load read' needs executions to read: add 'load enqueue' or 'load closed'")
    }
    let publishes = loads.contains { if case .publish = $0 { true } else { false } }
    guard publishes || !loads.contains(.consumers) else {
      throw LabError(.data, "\(path): 'load consumers' needs events to consume: add 'load publish'")
    }
    guard !loads.isEmpty else {
      throw LabError(
        .data, "\(path): the scenario has no load: add one, such as 'load enqueue 500/s'")
    }
  }
}

/// A cursor over the words of one line of a scenario file.
struct ScenarioLine {
  let path: String
  let number: Int
  let words: [String]
  private(set) var position = 0

  init(path: String, number: Int, words: [String]) {
    self.path = path
    self.number = number
    self.words = words
  }

  /// The maximum length of a word in an error message, in characters.
  private static let maxWordLength = 80

  func wrong(_ what: String) -> LabError {
    // A file that is not a scenario may have very long words.
    let short = what.split(separator: " ", omittingEmptySubsequences: false).map { word in
      word.count > ScenarioLine.maxWordLength + 2
        ? "\(word.prefix(ScenarioLine.maxWordLength))…'" : String(word)
    }.joined(separator: " ")
    // Control characters are shown as escapes, so that they cannot affect the terminal.
    let shown = short.unicodeScalars.map { scalar in
      scalar.properties.generalCategory == .control
        ? "\\u{\(String(scalar.value, radix: 16))}" : String(scalar)
    }.joined()
    return LabError(.data, "\(path), line \(number): \(shown)")
  }

  func unknown(_ word: String, among names: [String], _ what: String) -> LabError {
    let hint = Suggestion.nearest(to: word, in: names).map { "did you mean '\($0)'?" }
    return wrong(
      "'\(word)' is not \(what); " + (hint ?? "use one of \(names.joined(separator: ", "))"))
  }

  /// Consumes the next word. Returns an empty string at the end of the line.
  mutating func next() -> String {
    guard position < words.count else { return "" }
    position += 1
    return words[position - 1]
  }

  var peek: String? { position < words.count ? words[position] : nil }

  /// Consumes the next word if it is this one.
  mutating func hasWord(_ word: String) -> Bool {
    guard peek == word else { return false }
    position += 1
    return true
  }

  mutating func rest() -> String {
    defer { position = words.count }
    return words[position...].joined(separator: " ")
  }

  func end() throws(LabError) {
    guard position >= words.count else { throw wrong("unexpected word '\(words[position])'") }
  }

  mutating func choice<Value>(
    _ choices: [(String, Value)], _ what: String
  ) throws(LabError) -> Value {
    let word = next()
    guard let found = choices.first(where: { $0.0 == word }) else {
      throw unknown(word, among: choices.map(\.0), what)
    }
    return found.1
  }

  mutating func number(in range: ClosedRange<Int>, _ what: String) throws(LabError) -> Int {
    let word = next()
    guard let value = Int(word), range.contains(value) else {
      throw wrong(
        "invalid number of \(what) '\(word)': use \(range.lowerBound) to \(range.upperBound)")
    }
    return value
  }

  /// Parses a duration such as `500us`, `20ms`, `1.5s`, `10m` or `1h`.
  mutating func duration() throws(LabError) -> TimeSpan {
    let word = next()
    guard let duration = ScenarioLine.duration(word), duration >= .zero else {
      throw wrong(
        "invalid duration '\(word)': use a number and a unit, such as 500us, 20ms, 1.5s, 10m or 1h")
    }
    return duration
  }

  /// Parses a duration with a leading sign, such as `-1h`.
  mutating func offset() throws(LabError) -> TimeSpan {
    let word = next()
    let isBack = word.hasPrefix("-")
    guard isBack || word.hasPrefix("+"),
      let duration = ScenarioLine.duration(String(word.dropFirst()))
    else {
      throw wrong("invalid clock offset '\(word)': use a sign and a duration, such as +1h or -30s")
    }
    // libfaketime reads its settings once a second.
    guard duration >= .seconds(2) else {
      throw wrong("clock offset \(word) is too small to be measured: use at least 2s")
    }
    return isBack ? TimeSpan.zero - duration : duration
  }

  static func duration(_ word: String) -> TimeSpan? {
    let digits = word.prefix { $0.isASCII && ($0.isNumber || $0 == ".") }
    guard let value = Double(digits), value.isFinite, value >= 0, value < 1e9 else { return nil }
    let unit: Double
    switch word.dropFirst(digits.count) {
    case "us", "µs": unit = 1
    case "ms": unit = 1_000
    case "s": unit = 1_000_000
    case "m": unit = 60_000_000
    case "h": unit = 3_600_000_000
    default: return nil
    }
    let duration = value * unit
    guard duration <= 86_400_000_000 * 30 else { return nil }
    return .microseconds(Int64(duration.rounded()))
  }

  /// Parses a rate such as `500/s`.
  mutating func rate() throws(LabError) -> Int {
    let word = next()
    guard word.hasSuffix("/s"), let value = Int(word.dropLast(2)), (1...100_000).contains(value)
    else { throw wrong("invalid rate '\(word)': use 1/s to 100000/s, such as 500/s") }
    return value
  }

  /// Parses a size such as `64MiB`.
  mutating func size(atLeast minimum: ByteCount) throws(LabError) -> ByteCount {
    let word = next()
    let digits = word.prefix(while: \.isNumber)
    guard let value = UInt64(digits), value < 1 << 20 else {
      throw wrong("invalid size '\(word)': use a number and a unit, such as 512KiB, 64MiB or 2GiB")
    }
    let size: ByteCount
    switch word.dropFirst(digits.count) {
    case "KiB": size = .kibibytes(value)
    case "MiB": size = .mebibytes(value)
    case "GiB": size = .gibibytes(value)
    default:
      throw wrong("invalid size '\(word)': use a number and a unit, such as 512KiB, 64MiB or 2GiB")
    }
    guard size >= minimum else { throw wrong("size \(word) is too small: use at least \(minimum)") }
    return size
  }

  mutating func selector(clients: Bool = false) throws(LabError) -> Selector {
    let word = next()
    var names: [(String, Selector)] = [
      ("leader", .leader), ("follower", .follower), ("followers", .followers), ("all", .all),
      ("victim", .victim), ("any", .any),
    ]
    if clients { names.append(("clients", .clients)) }
    if let found = names.first(where: { $0.0 == word }) { return found.1 }
    if word.hasPrefix("n"), let index = Int(word.dropFirst()), (1...9).contains(index) {
      return .node(index - 1)
    }
    throw unknown(word, among: names.map(\.0) + ["n1"], "a node")
  }

  /// Parses `A -> B` or `A <-> B`.
  mutating func link() throws(LabError) -> (Selector, Selector, bothWays: Bool) {
    let from = try selector(clients: true)
    let arrow = next()
    guard arrow == "->" || arrow == "<->" else {
      throw wrong(
        "invalid arrow '\(arrow)': use 'n1 -> n2' for one direction, or 'n1 <-> n2' for both")
    }
    let to = try selector(clients: true)
    switch from {
    case .node, .leader, .clients:
      guard from != to else {
        throw wrong("a link needs two different ends, but both are '\(words[position - 1])'")
      }
    default: break
    }
    return (from, to, arrow == "<->")
  }
}
