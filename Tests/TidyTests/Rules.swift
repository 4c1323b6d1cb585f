import Foundation

/// What a line or a file must not contain. Each complaint says what would be right.
struct Rules {
  /// Words that need a comment with a reason, on their line or right above it.
  static let reasoned = [
    "try!", "as!", "fatalError(", "@unchecked Sendable", "nonisolated(unsafe)",
  ]
  static let unfinished = ["TODO", "FIXME", "XXX", "HACK"]
  /// Targets whose results reach the replicated state: no clock, no random ID, no floating point.
  static let replicated: Set<String> = [
    "Units", "Messages", "Raft", "Journal", "Cron", "Definitions", "StateMachine", "Queries",
    "Leader", "Conversion", "Scheduler", "Replica",
  ]
  static let indeterminate = ["Date(", "UUID(", "Float", "Double", "SystemRandomNumberGenerator"]
  static let versionComparisons = [">= .v", "< .v", ">= MachineVersion.v", "< MachineVersion.v"]
  static let sleepCalls = ["sleep(", "usleep(", "nanosleep(", "Task.sleep"]
  static let fileLength = 500
  /// The formatter breaks code at 100 columns. Comments and literals, which it leaves alone, may
  /// exceed that by a word.
  static let lineLength = 106

  /// Tests of real processes, sockets or threads, for which virtual time does not help.
  static let maySleep: [String] = [
    "Tests/4-Runtime/ScriptedWorker/",
    "Tests/5-Programs/ProcessTests/", "Tests/3-IO/SandboxTests/",
    "Tests/3-IO/GRPCTests/LoopbackFixture.swift",
    "Tests/4-Runtime/WorkerTests/Edge/", "Tests/4-Runtime/NodeTests/ClusterTests.swift",
    "Tests/4-Runtime/NodeTests/PulseThreadTests.swift",
    "Tests/4-Runtime/ServicesTests/ServiceCluster.swift",
    "Tests/4-Runtime/ServicesTests/MemberTests.swift",
    "Tests/Support/TestKit/Eventually.swift", "Tests/4-Runtime/NodeTests/NodeCluster.swift",
    "Tests/4-Runtime/NodeTests/ParticipationTests.swift", "Tests/4-Runtime/Flips/Golden.swift",
    "Tests/4-Runtime/NodeTests/LongTurnTests.swift",
  ]

  /// Code that searches the text of other programs, which we cannot reword.
  static let mayReadSentences: [String] = [
    "Sources/2-Core/JobImport/Crontab/CronFlavor.swift", "Sources/3-IO/Storage/Rocks.swift",
    "Sources/4-Runtime/Worker/State/HostHint.swift", "Sources/3-IO/Functions/FunctionCheck.swift",
    "Sources/6-Lab/FaultLab/Cluster/LabDisk.swift",
    "Sources/4-Runtime/Worker/State/AttemptLog.swift",
  ]
  static let searchCalls = [
    ".contains(\"", ".hasPrefix(\"", ".hasSuffix(\"", ".firstRange(of: \"", ".split(separator: \"",
  ]
  /// The names of properties and variables that hold text for people.
  static let sentenceNames = ["message", "detail", "note", "hint", "sentence", "warning", "why"]

  /// The files that choose between the flow rules of different machine versions, or store that choice.
  static let mayChooseFlowRules: [String] = [
    "Sources/2-Core/StateMachine/Versions/Version12/FlowRules.swift",
    "Sources/2-Core/StateMachine/Versions/Version12/StateMachine+FlowRules.swift",
    "Sources/2-Core/StateMachine/Runs/Flows/FlowOptions.swift",
  ]
  /// The ways to ask for a run's rules, including tests of the field from which they are derived.
  static let flowRuleTests = [
    "FlowRules", "flowRules", "isWholeRun", "options.run == .none", "options.run != .none",
    "flow?.run ==", "flow?.run !=",
  ]

  /// The code that may replay the log of an earlier release. A running cluster must not depend on it.
  static let mayConvert = ["Sources/4-Runtime/Recovery/", "Sources/6-Lab/", "Tests/"]

  static func check(_ file: Tree.File, _ table: ImportTable) -> [String] {
    let lines = file.lines
    var found = imports(file, lines, table)
    // `tools/generate` writes these files and does not limit columns.
    let isGenerated = file.path.has("/Generated/")
    if !isGenerated, lines.count - 1 > fileLength {
      found.append(
        "\(file.path): \(lines.count - 1) lines, at most \(fileLength): give a part its own file")
    }
    if !isGenerated { found += lengths(of: lines, file) }
    found += words(unfinished, in: file, lines) { word, line, _ in
      let (code, comment) = split(line)
      guard contains(word, in: comment) || contains(word, in: code) else { return nil }
      return "\(word): finish it, or write it into an issue"
    }
    found += words(reasoned, in: file, lines) { word, line, above in
      let (code, comment) = split(line)
      guard code.has(word), comment.isEmpty, !above.trimmed.hasPrefix("//") else {
        return nil
      }
      return "\(word) without a comment that says why it holds"
    }
    if !file.isTest, replicated.contains(file.target) {
      found += words(indeterminate, in: file, lines) { word, line, _ in
        guard contains(word, in: split(line).code) else { return nil }
        return "\(word) in a target whose results are replicated: make it an input"
      }
    }
    if !file.isTest, file.target != "SystemClock" {
      found += words(["CLOCK_REALTIME", "time(nil)"], in: file, lines) { word, line, _ in
        contains(word, in: split(line).code) ? "\(word): use WallClock.now" : nil
      }
    }
    if !file.isTest {
      found += words(versionComparisons, in: file, lines) { word, line, _ in
        split(line).code.components(after: word).contains { $0.first?.isNumber == true }
          ? "a comparison with a machine version: name the difference in VersionRule" : nil
      }
    }
    if !file.isTest, !mayReadSentences.contains(where: file.path.hasPrefix) {
      found += sentenceSearches(in: file)
    }
    if !file.isTest, !mayChooseFlowRules.contains(file.path) { found += flowRuleChoices(in: file) }
    if file.isTest, !maySleep.contains(where: file.path.hasPrefix) { found += sleeps(in: file) }
    return found
  }

  /// The lines that search for several words, or that search text for people for any word.
  static func sentenceSearches(in file: Tree.File) -> [String] {
    words(searchCalls, in: file, file.lines) { call, line, _ in
      guard !line.trimmed.hasPrefix("//"), let found = line.range(of: call) else { return nil }
      let literal = Array(line[found.upperBound...].prefix { $0 != "\"" && $0 != "\\" })
      let receiver = line[..<found.lowerBound].reversed().drop { $0 == "?" }.prefix(
        while: \.isLetter)
      let hasWords = literal.indices.dropFirst(2).contains {
        literal[$0 - 2].isLowercase && literal[$0 - 1] == " " && literal[$0].isLowercase
      }
      // A literal with a dot is a name, such as that of a protobuf message.
      let isSentence = sentenceNames.contains(String(receiver.reversed())) && !literal.contains(".")
      guard hasWords || isSentence && literal.contains(where: \.isLetter) else { return nil }
      return "a search in a sentence breaks when it is reworded: give the case a code"
    }
  }

  /// The lines that ask which flow rules a run follows.
  static func flowRuleChoices(in file: Tree.File) -> [String] {
    words(flowRuleTests, in: file, file.lines) { word, line, _ in
      guard split(line).code.has(word) else { return nil }
      return
        "a choice between flow rules: use an entry point or a property in StateMachine/Versions"
    }
  }

  /// The lines that sleep.
  static func sleeps(in file: Tree.File) -> [String] {
    words(sleepCalls, in: file, file.lines) { word, line, _ in
      guard contains(word, in: split(line).code) else { return nil }
      return "\(word) in a test: wait for what happens, or move virtual time"
    }
  }

  private static func lengths(of lines: [Substring], _ file: Tree.File) -> [String] {
    var found: [String] = []
    var isInText = false
    for (offset, line) in lines.enumerated() {
      let isDelimiter =
        line.has("\"\"\"") && (line.hasSuffix("\"\"\"") || line.trimmed.hasPrefix("\"\"\""))
      if isDelimiter { isInText.toggle() }
      // An address cannot be broken, nor can a row of a table, nor a line of a literal.
      if line.utf8.count > lineLength, line.count > lineLength, !isInText,
        line.range(of: "://") == nil,
        !line.trimmed.hasPrefix("/// |")
      {
        found.append("\(file.path):\(offset + 1): \(line.count) columns, at most \(lineLength)")
      }
    }
    return found
  }

  /// Calls `judge` with each line that contains one of the words and with the line above it.
  /// Returns the complaints.
  private static func words(
    _ words: [String], in file: Tree.File, _ lines: @autoclosure () -> [Substring],
    judge: (_ word: String, _ line: Substring, _ above: Substring) -> String?
  ) -> [String] {
    var found: [String] = []
    for word in words where file.text.has(word) {
      let lines = lines()
      for (offset, line) in lines.enumerated() where line.has(word) {
        if let complaint = judge(word, line, offset > 0 ? lines[offset - 1] : "") {
          found.append("\(file.path):\(offset + 1): \(complaint)")
        }
      }
    }
    return found
  }

  private static func imports(_ file: Tree.File, _ lines: [Substring], _ table: ImportTable)
    -> [String]
  {
    // Its imports are those of the scripts in its strings.
    guard !file.path.hasSuffix("/Generated/AssetFiles.swift") else { return [] }
    // It belongs to no target, and is the only file that may import XCTest.
    guard file.path != "Tests/XCTMain.swift" else { return [] }
    var found: [String] = []
    var isInLiteral = false
    for (offset, line) in lines.enumerated() {
      // Scripts in literals have imports of their own.
      if line.has("\"\"\""), line.ranges(of: "\"\"\"").count % 2 == 1 { isInLiteral.toggle() }
      if isInLiteral || line.hasSuffix("\";") { continue }
      guard line.has("import "), let module = importedModule(line) else { continue }
      if module == "Conversion", !mayConvert.contains(where: file.path.hasPrefix) {
        found.append(
          "\(file.path):\(offset + 1): \(file.target) may not import Conversion: call Recovery")
      }
      guard !table.allows(module, in: file.target) else { continue }
      let isImpure =
        ImportTable.pure.contains(file.target) && ImportTable.forbiddenInPure.contains(module)
      found.append(
        "\(file.path):\(offset + 1): \(file.target) may not import \(module): "
          + (isImpure ? "it is a pure target" : "Package.swift does not list it"))
    }
    return found
  }

  /// `@testable internal import struct Foo.Bar` → Foo.
  static func importedModule(_ line: Substring) -> String? {
    let words = line.split(separator: " ")
    guard let index = words.firstIndex(of: "import"), index + 1 < words.count,
      words[..<index].allSatisfy({
        $0.hasPrefix("@")
          || ["public", "package", "internal", "fileprivate", "private"].contains($0)
      })
    else { return nil }
    let kinds: Set<Substring> = ["struct", "enum", "class", "protocol", "func", "var", "let"]
    let name =
      kinds.contains(words[index + 1]) ? words.dropFirst(index + 2).first : words[index + 1]
    return name.flatMap { $0.split(separator: ".").first }.map(String.init)
  }

  /// The code without string literals, and the comment after it.
  static func split(_ line: Substring) -> (code: String, comment: String) {
    var code = ""
    var isInString = false
    var previous: Character = " "
    for index in line.indices {
      let character = line[index]
      if character == "\"", previous != "\\" { isInString.toggle() }
      if !isInString, line[index...].hasPrefix("//") { return (code, String(line[index...])) }
      if !isInString { code.append(character) }
      previous = character
    }
    return (code, "")
  }

  /// Whether `text` contains `word`, and not only within a longer name.
  static func contains(_ word: String, in text: String) -> Bool {
    var rest = text[...]
    while let range = rest.range(of: word) {
      let before =
        range.lowerBound > text.startIndex ? text[text.index(before: range.lowerBound)] : " "
      let after = range.upperBound < text.endIndex ? text[range.upperBound] : " "
      let isBounded =
        !before.isLetter && !before.isNumber
        && (word.hasSuffix("(") || (!after.isLetter && !after.isNumber))
      if isBounded { return true }
      rest = text[range.upperBound...]
    }
    return false
  }
}

extension Substring {
  var trimmed: Substring { drop { $0 == " " } }
}
