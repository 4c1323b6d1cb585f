import Foundation
import Testing

/// Checks that the directories, the dependencies and the table of versions describe the same design.
@Suite struct DesignTests {
  /// The directory of each target in `Sources`, such as `2-Core`. Lower layers sort first.
  let layers: [String: String]
  let table: ImportTable

  init() throws {
    table = ImportTable(package: try Tree.read("Package.swift"))
    let folders = Tree.paths(in: "Sources").map { $0.split(separator: "/") }.filter {
      $0.count == 3
    }
    layers = Dictionary(uniqueKeysWithValues: folders.map { (String($0[2]), String($0[1])) })
  }

  @Test func noTargetDependsOnAHigherLayer() {
    #expect(layers["Raft"] == "2-Core")
    for (target, layer) in layers {
      let higher = table.dependencies[target, default: []].filter { layers[$0] ?? "" > layer }
      #expect(higher.isEmpty, "\(target) is in \(layer)")
    }
  }

  @Test func testsAreInTheLayerOfTheirTarget() {
    for file in Tree.files where file.isTest && file.target.hasSuffix("Tests") {
      guard let layer = layers[String(file.target.dropLast("Tests".count))] else { continue }
      #expect(file.path.hasPrefix("Tests/\(layer)/"))
    }
  }

  /// Otherwise every change of the state machine would recompile these large targets.
  @Test(arguments: ["Console", "Control"])
  func userInterfaceDoesNotDependOnTheStateMachine(_ target: String) {
    let reached = targets(neededBy: target)
    #expect(reached.contains("CWireMessages"), "the search must reach indirect dependencies")
    #expect(!reached.contains("StateMachine"))
  }

  /// Otherwise a correction of a view or a planner could change the results of old logs.
  @Test func applyReachesNeitherViewsNorPlannersNorTheConverter() {
    #expect(
      targets(neededBy: "StateMachine").isDisjoint(with: ["Queries", "Leader", "Conversion"]))
    #expect(!targets(neededBy: "Definitions").contains("StateMachine"))
  }

  /// SwiftPM compiles targets in reverse order of their names, and this chain takes the longest.
  @Test func stateMachineDoesNotWaitForBoringSSL() {
    #expect(targets(neededBy: "StateMachine").filter { $0 < "CNIOBoringSSL" } == [])
  }

  private func targets(neededBy target: String) -> Set<String> {
    var (reached, pending) = (Set<String>(), [target])
    while let name = pending.popLast() {
      if reached.insert(name).inserted { pending += table.dependencies[name] ?? [] }
    }
    return reached
  }

  @Test func everyVersionRuleIsUsed() throws {
    func names(after prefix: String, in text: String) -> [String] {
      text.components(after: prefix).map { String($0.prefix { $0.isLetter || $0.isNumber }) }
    }
    let rules = try Tree.read("Sources/2-Core/Definitions/Versions/VersionRule.swift")
    let used = Tree.files.filter { !$0.isTest && $0.text.has("follows(.") }.flatMap {
      names(after: "follows(.", in: $0.text)
    }
    let unused = Set(names(after: "static let ", in: rules)).subtracting(used)
    #expect(!used.isEmpty && unused.isEmpty, "\(unused.sorted())")
  }
}
