import Testing

/// Checks the source files for rules that the compiler does not enforce.
@Suite struct TidyTests {
  @Test func repositoryFollowsTheRules() throws {
    let table = ImportTable(package: try Tree.read("Package.swift"))
    #expect(Tree.files.count > 50, "too few files: is this the tree?")
    for file in Tree.files {
      for complaint in Rules.check(file, table) { Issue.record("\(complaint)") }
    }
  }

  @Test(arguments: Rules.maySleep)
  func everySleepExceptionIsNeeded(_ path: String) {
    let files = Tree.files.filter { $0.path.hasPrefix(path) }
    #expect(files.contains { !Rules.sleeps(in: $0).isEmpty }, "take it out of Rules.maySleep")
  }

  @Test(arguments: Rules.mayReadSentences)
  func everySentenceExceptionIsNeeded(_ path: String) {
    let files = Tree.files.filter { $0.path.hasPrefix(path) }
    #expect(files.contains { !Rules.sentenceSearches(in: $0).isEmpty }, "take it out of the list")
  }

  @Test(arguments: Rules.mayChooseFlowRules)
  func everyFlowRuleExceptionIsNeeded(_ path: String) {
    let files = Tree.files.filter { $0.path == path }
    #expect(files.contains { !Rules.flowRuleChoices(in: $0).isEmpty }, "take it out of the list")
  }
}

/// Tests the rules themselves: snippets that must be refused, and some that must pass.
@Suite struct RulesTests {
  static let table = ImportTable(
    package: """
      let deque = Target.Dependency.product(name: "DequeModule", package: "swift-collections")
      let nio: [Target.Dependency] = [
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
      ]

        module("Units", []),
        module("Raft", ["Units", deque], exclude: ["DESIGN.md"]),
        module("Node", ["Conversion", "Raft", "Units"] + nio),
        module("Recovery", ["Conversion"]),
        module("Simulator", ["Conversion"]),
        tests("RaftTests", ["Conversion", "Raft", "Units"]),
      """.withLeadingLine)

  struct Case: CustomTestStringConvertible, Sendable {
    let path: String
    let text: String
    let isGood: Bool

    var testDescription: String { "\(path): \(text.prefix(60))" }

    static func bad(_ path: String, _ text: String) -> Case {
      Case(path: path, text: text, isGood: false)
    }
    static func good(_ path: String, _ text: String) -> Case {
      Case(path: path, text: text, isGood: true)
    }
  }

  static let raft = "Sources/2-Core/Raft/A.swift"
  static let node = "Sources/4-Runtime/Node/A.swift"
  static let machine = "Sources/2-Core/StateMachine/"
  static let test = "Tests/2-Core/RaftTests/A.swift"

  @Test(arguments: [
    Case.bad(raft, "import Foundation"),
    .bad(raft, "internal import Glibc"),
    .bad(node, #"waiting?.detail.contains("module")"#),
    .bad(node, #"warnings.first { $0.hasPrefix("its module is") }"#),
    .good(node, #"mask.contains("zone") && message.hasSuffix(".")"#),
    .good(test, #"message.contains("no such job")"#),
    .bad(raft, "public import Node"),
    .bad(raft, "import NIOCore"),
    .good(raft, "internal import DequeModule"),
    .good(raft, "public import struct Units.Term"),
    .bad("Sources/1-Values/Units/A.swift", "import DequeModule"),
    .good(node, "internal import NIOPosix"),
    .good(node, "import Foundation"),
    .bad(node, "import HeapModule"),
    .bad(node, "internal import Conversion"),
    .good("Sources/4-Runtime/Recovery/A.swift", "internal import Conversion"),
    .good("Sources/6-Lab/Simulator/A.swift", "import Conversion"),
    .good(test, "import Conversion"),
    .good(test, "@testable import Raft"),
    .bad(test, "@testable import Node"),
    .bad(node, "let x = tr" + "y! f()"),
    .bad(node, "let x = y a" + "s! Int"),
    .bad(node, "fatal" + "Error(\"no\")"),
    .bad(node, "final class A: @unche" + "cked Sendable {}"),
    .bad(node, "nonisolated" + "(unsafe) var x = 1"),
    .good(node, "let x = tr" + "y! f()  // f cannot throw: its argument is a constant"),
    .good(node, "// f cannot throw: its argument is a constant\nlet x = tr" + "y! f()"),
    .good(node, "let text = \"tr" + "y! again\""),
    .bad(node, "// TO" + "DO: later"),
    .bad(node, "func f() {}  // FIX" + "ME"),
    .good(node, "let autodoc = \"to do\""),
    .bad(node, "if version >= .v11 {}"),
    .bad(node, "if version < MachineVersion.v9.rawValue {}"),
    .good(node, "if version.follows(.flows), role >= .viewer {}"),
    .bad(machine + "Runs/Flows/A.swift", "if flow.flowRules == .current {}"),
    .bad(machine + "Runs/Flows/A.swift", "guard source.options.run != .none else { return }"),
    .bad(machine + "Versions/Version12/Flows/A.swift", "func f(_ rules: FlowRules) {}"),
    .good(machine + "Versions/Version12/FlowRules.swift", "if flow.flowRules == .current {}"),
    .good(machine + "Runs/Flows/A.swift", "advanceByRules(flow: id)  // See `FlowRules`."),
    .bad(raft, "let x: Double = 1"),
    .bad(raft, "let now = Date()"),
    .bad(raft, "let id = UUID()"),
    .good(raft, "let instant = CivilDate(daysSinceEpoch: 1)"),
    .good(raft, "/// Doubles. A Double is not used.\nlet isDoubled = true"),
    .good(node, "let x: Double = 1"),
    .bad(test, "try await Task.sl" + "eep(for: .seconds(1))"),
    .bad(test, "usl" + "eep(10)"),
    .good("Tests/5-Programs/ProcessTests/A.swift", "usl" + "eep(10)"),
    .bad(node, String(repeating: "x", count: 107)),
    .good(node, String(repeating: "x", count: 106)),
    .bad(node, String(repeating: "x\n", count: 501)),
    .good(node, String(repeating: "x\n", count: 500)),
  ])
  func rulesReportTheirViolations(_ snippet: Case) {
    let complaints = Rules.check(
      Tree.File(path: snippet.path, text: snippet.text), RulesTests.table)
    #expect(complaints.isEmpty == snippet.isGood, "\(complaints)")
  }

  @Test func readsTheDependenciesOfThePackage() throws {
    let table = ImportTable(package: try Tree.read("Package.swift"))
    #expect(table.dependencies["Raft"]?.contains("DequeModule") == true)
    #expect(table.dependencies["Node"]?.contains("NIOPosix") == true)
    #expect(table.dependencies["Raft"]?.contains("NIOCore") == false)
    #expect(table.allows("Units", in: "Raft") && !table.allows("Messages", in: "Raft"))
  }
}

extension String {
  fileprivate var withLeadingLine: String { "\n" + self }
}
