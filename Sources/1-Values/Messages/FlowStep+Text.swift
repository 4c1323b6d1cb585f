import Units

/// Converts a step to and from its text form, `NAME[=JOB][:NEED,…] [OPTION…] [PAYLOAD] [-- COMMAND]`.
extension FlowStep {
  /// The reason why a text is not a valid step.
  public struct TextError: Error, Hashable, Sendable {
    public let message: String
  }

  /// The options of the text form.
  public static let optionForms =
    """
    needs=none, when=failure, when=always, condition="FILTER", undoes=STEP,STEP, undoes=none, \
    undoes=all, allow-failure, for-each=POINTER, parallel=N, input.NAME=SOURCE, on=HOST, spread, \
    share-workspace, repeat-on-change, timeout=DURATION, retries=N, retry-delay=DURATION, user=NAME, \
    stop-on-error=false, expect-reboot, keep-background, env=KEY=VALUE, secret=NAME=VARIABLE, \
    via=LAUNCHER and with=KEY=VALUE
    """

  private static let conditions: [(word: String, when: When)] = [
    ("success", .success), ("failure", .failure), ("always", .always),
  ]

  /// The undone steps, separated by commas, or `none` or `all`. A single step with one of those names
  /// is written with a comma, as in `all,`.
  public var undoesText: String {
    get {
      let names = undoes.joined(separator: ",")
      if undoesNothing || undoesAll { return undoesAll ? "all" : "none" }
      return ["none", "all"].contains(names) ? names + "," : names
    }
    set {
      (undoesNothing, undoesAll) = (newValue == "none", newValue == "all")
      let names = newValue.split { $0 == "," || $0.isWhitespace }.map(String.init)
      undoes = undoesNothing || undoesAll ? [] : names
    }
  }

  public init?(text: String) { try? self.init(parsing: text) }

  public init(parsing text: String) throws(TextError) {
    var rest = Bytes(text.utf8).drop(while: Self.isSpace)
    try self.init(head: Self.takeWord(from: &rest))
    var seen: Set<String> = []
    while true {
      rest = rest.drop(while: Self.isSpace)
      if rest.isEmpty { return }
      if rest.prefix(while: { !Self.isSpace($0) }).elementsEqual("--".utf8) {
        command = String(decoding: rest.dropFirst(2).drop(while: Self.isSpace), as: UTF8.self)
        if command.isEmpty { throw TextError(message: "no command follows '--'") }
        return
      }
      var key = "the payload"
      if let json = Self.takeJSON(from: &rest) {
        payload = json
      } else if rest.first.map("{[\"".utf8.contains) == true {
        throw TextError(message: "the payload is not valid JSON")
      } else {
        key = try takeOption(from: &rest)
      }
      guard seen.insert(key).inserted else { throw TextError(message: "\(key) is given twice") }
    }
  }

  private init(head: String) throws(TextError) {
    let parts = head.split(separator: ":", omittingEmptySubsequences: false)
    let names = parts[0].split(separator: "=", omittingEmptySubsequences: false)
    let needs = parts.dropFirst().flatMap {
      $0.split(separator: ",", omittingEmptySubsequences: false)
    }
    guard parts.count <= 2, names.count <= 2, !(names + needs).contains("") else {
      throw TextError(
        message: "it must begin with NAME, NAME=JOB or NAME:NEED,NEED, without spaces")
    }
    self.init(
      name: String(names[0]), job: names.count == 2 ? String(names[1]) : "",
      needs: needs.map(String.init))
  }

  /// Reads one option into the step, and returns its key. A value with spaces is a JSON string.
  private mutating func takeOption(from rest: inout ArraySlice<UInt8>) throws(TextError) -> String {
    let head = rest.prefix { !Self.isSpace($0) && $0 != UInt8(ascii: "=") }
    let key = String(decoding: head, as: UTF8.self)
    rest = rest.dropFirst(head.count)
    var value = ""
    if rest.starts(with: "=\"".utf8) {
      rest = rest.dropFirst()
      value = Self.takeJSON(from: &rest).flatMap { try? JSON(parsing: $0) }?.text ?? ""
    } else if rest.first == UInt8(ascii: "=") {
      value = String(Self.takeWord(from: &rest).dropFirst())
    }
    func expect<Value>(_ parsed: Value?, _ what: String) throws(TextError) -> Value {
      guard let parsed, !value.isEmpty else { throw TextError(message: "\(key) needs \(what)") }
      return parsed
    }
    func flag() throws(TextError) -> Bool {
      value.isEmpty ? true : try expect(Bool(value), "no value, or true or false")
    }
    switch key {
    case "when":
      when = try expect(
        Self.conditions.first { $0.word == value.lowercased() }?.when,
        "the value success, failure or always")
    case "needs":
      needsNothing = try expect(
        value == "none" ? true : nil, "the value none; write other needs as NAME:NEED,NEED")
    case "stop-on-error": stopOnError = try flag()
    case "allow-failure": allowFailure = try flag()
    case "expect-reboot": expectReboot = try flag()
    case "keep-background": keepBackground = try flag()
    case "spread": spread = try flag()
    case "share-workspace": shareWorkspace = try flag()
    case "repeat-on-change": repeatOnChange = try flag()
    case "retry-scope":
      throw TextError(
        message: """
          retry-scope has been removed, because a step's retries always repeat its whole sub-flow: to \
          retry single commands, put retries on the sub-flow's own steps
          """)
    case _ where key.hasPrefix("input."):
      let source = try expect(value, "a source, as in input.file=outputs.export.path")
      inputs.append(Label(String(key.dropFirst("input.".count)), source))
    case "for-each":
      forEach = try expect(value, "a pointer to a list, as in for-each=/payload/files")
    case "parallel": parallel = try expect(UInt32(value), "a whole number, as in parallel=4")
    case "on": on = try expect(value, #"a host, a label or a "quoted selector", as in on=role=lb"#)
    case "timeout":
      timeout =
        try expect(TimeSpan(text: value), "a duration with a unit, as in timeout=10m") as TimeSpan
    case "retries": retries = try expect(UInt32(value), "a whole number, as in retries=2") as UInt32
    case "retry-delay":
      retryDelay =
        try expect(TimeSpan(text: value), "a duration, as in retry-delay=30s") as TimeSpan
    case "condition":
      condition = try expect(value, #"a filter, as in condition="params.env = prod""#)
    case "undoes":
      undoesText = try expect(value, "step names, as in undoes=lock,stop, or none or all")
    case "user": user = try expect(value, "a user name, as in user=deploy")
    case "via": launcher = try expect(value, "a launcher, as in via=ssh")
    case "secret":
      secrets.append(try expect(SecretReference(text: value), SecretReference.textForms))
      return "\(key) \(value)"
    case "env", "with":
      let sides = value.utf8.split(
        separator: UInt8(ascii: "="), maxSplits: 1, omittingEmptySubsequences: false
      ).map { String(decoding: $0, as: UTF8.self) }
      let pair = try expect(
        sides.count == 2 && !sides[0].isEmpty ? Label(sides[0], sides[1]) : nil,
        #"a key and a value, as in \#(key)=KEY=VALUE or \#(key)="KEY=two words""#)
      if key == "env" { environment.append(pair) } else { launcherOptions.append(pair) }
      return "\(key) \(pair.key)"
    default: throw TextError(message: "unknown option '\(key.prefix(40))'")
    }
    return key
  }

  private static func isSpace(_ byte: UInt8) -> Bool {
    byte == 0x20 || (0x09...0x0D).contains(byte)
  }

  private static func takeWord(from rest: inout ArraySlice<UInt8>) -> String {
    let word = rest.prefix { !isSpace($0) }
    rest = rest.dropFirst(word.count)
    return String(decoding: word, as: UTF8.self)
  }

  /// Removes a JSON value from the beginning of `rest`, if there is a valid one.
  private static func takeJSON(from rest: inout ArraySlice<UInt8>) -> Bytes? {
    var cursor = JSONCursor(Bytes(rest))
    let json = Bytes(rest.prefix(cursor.skipValue().upperBound))
    guard !json.isEmpty, (try? JSON.validate(json)) != nil else { return nil }
    rest = rest.dropFirst(json.count)
    return json
  }

  /// The step in the form that `init(text:)` parses. Only a command can contain line breaks.
  public var text: String {
    var words = [name]
    if !job.isEmpty { words[0] += "=" + job }
    if !needs.isEmpty { words[0] += ":" + needs.joined(separator: ",") }
    func add(_ key: String, _ value: String?) {
      guard let value, !value.isEmpty else { return }
      let isPlain = !value.utf8.contains(where: Self.isSpace) && !value.hasPrefix("\"")
      words.append("\(key)=\(isPlain ? value : JSON.string(value).encoded)")
    }
    func add(_ key: String, flag: Bool?) {
      if let flag { words.append(flag ? key : key + "=false") }
    }
    add("needs", needsNothing ? "none" : nil)
    add("when", Self.conditions.first { $0.when == when }?.word)
    add("condition", condition)
    add("undoes", undoesText)
    if allowFailure { words.append("allow-failure") }
    add("for-each", forEach)
    add("parallel", parallel > 0 ? String(parallel) : nil)
    for input in inputs { add("input.\(input.key)", input.value) }
    add("on", on)
    add("spread", flag: spread)
    add("share-workspace", flag: shareWorkspace)
    add("repeat-on-change", flag: repeatOnChange)
    add("timeout", timeout?.exactText)
    add("retries", retries.map { String($0) })
    add("retry-delay", retryDelay?.exactText)
    add("stop-on-error", flag: stopOnError)
    add("user", user)
    if expectReboot { words.append("expect-reboot") }
    if keepBackground { words.append("keep-background") }
    for pair in environment { add("env", "\(pair.key)=\(pair.value)") }
    for secret in secrets { add("secret", secret.text) }
    add("via", launcher)
    for pair in launcherOptions { add("with", "\(pair.key)=\(pair.value)") }
    // Dropping line breaks is safe, because JSON has them only between tokens.
    let json = payload.filter { $0 != 0x0A && $0 != 0x0D }
    if !json.isEmpty { words.append(String(decoding: json, as: UTF8.self)) }
    if !runsJob { words += ["--", command] }
    return words.joined(separator: " ")
  }
}
