import Messages
import Units

/// An attempt as its worker sees it.
struct GraphWork {
  /// The `workspace` of an attempt that has an empty directory of its own.
  static let ownDirectory = "own directory"

  let lease: Lease
  let piece: String
  let host: String
  let session: RecordID
  /// What `$CARILLON_WORKSPACE` stands for. It is empty if that variable is not set.
  let workspace: String
  /// The variables that have a value, whether they come from a parameter or from the environment.
  let values: [String: String]

  init(_ lease: Lease, piece: String, on host: String, _ session: RecordID) {
    (self.lease, self.piece, self.host, self.session) = (lease, piece, host, session)
    let launch = lease.launch ?? Launch()
    let hasDirectory = launch.workspace && !launch.outsideWorkspace
    workspace = launch.sharedWorkspace?.id ?? (hasDirectory ? Self.ownDirectory : "")
    let declared = JobParameters(schema: launch.parameterSchema)
    let all =
      launch.environment
      + (declared?.variables(for: declared?.values(in: lease.payload) ?? []) ?? [])
    // A worker rejects a name that is both a parameter and a variable.
    values = Dictionary(all.map { ($0.key, $0.value) }) { _, _ in "set twice" }
      .filter { StepGraph.variables.contains($0.key) && !$0.value.isEmpty }
  }

  var token: RecordID { RecordID(lease.token) }
  var step: String { String(piece.prefix { $0 != " " }) }
  var valueText: String { "\(values.map { "\($0)=\($1)" }.sorted())" }

  /// Returns numbers that depend on the attempt's values. Those of `create` also differ in every run.
  func outputs(inRun run: Int) -> [Label] {
    let words = (lease.launch?.command ?? "").split(separator: " ").map(String.init)
    let text = "\(piece) \(valueText) \(words.first == "create" ? run : 0)"
    let number = 100 + Hash128(of: Bytes(text.utf8)).low % 900
    return words.filter(StepGraph.variables.contains).map {
      Label($0, $0 == "z" ? "1" : "\(number)")
    }
  }
}
