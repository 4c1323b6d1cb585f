import Sandbox
public import Units

/// Detects which runtimes are available in a `PATH`. A program is asked for its version only if its
/// file has changed, so a worker can repeat the probe every few seconds.
public struct RuntimeProbe: Sendable {
  private static let minVersions = ["node": [18], "esbuild": [0, 17], "python3": [3, 8]]

  private let path: String
  /// For each program, the file that was last checked and whether its version is new enough.
  private var known: [String: (file: Hash128, isUsable: Bool)] = [:]

  public init(path: String) { self.path = path }

  /// Returns the available runtimes. Blocks while a program reports its version.
  public mutating func runtimes() -> [HandlerRuntime] { HandlerRuntime.allCases.filter { has($0) } }

  public mutating func has(_ runtime: HandlerRuntime) -> Bool {
    switch runtime {
    case .typescript: isUsable("node") && isUsable("esbuild")
    case .javascript: isUsable("node")
    case .python: isUsable("python3")
    }
  }

  private mutating func isUsable(_ name: String) -> Bool {
    guard let program = HostProgram(name, in: path) else { return false }
    if let last = known[name], last.file == program.identity { return last.isUsable }
    // A timeout on a busy host says nothing about the program, so it is not cached.
    guard
      let answer = HostProgram.run(
        [program.path, "--version"], environment: ["PATH=\(path)"], within: .seconds(10))
    else { return false }
    let isUsable = answer.status == 0 && RuntimeProbe.isNewEnough(name, printed: answer.output)
    known[name] = (program.identity, isUsable)
    return isUsable
  }

  /// - Parameter printed: the program's output, such as `v18.20.4` or `Python 3.11.2`.
  static func isNewEnough(_ name: String, printed: String) -> Bool {
    let version = printed.drop { !$0.isNumber }.prefix { $0.isNumber || $0 == "." }
    let numbers = version.split(separator: ".").compactMap { Int($0) }
    return !numbers.lexicographicallyPrecedes(minVersions[name] ?? [])
  }
}
