import Sandbox
public import Units

/// Finds errors in handler functions without running them, using this machine's runtimes.
public struct FunctionCheck {
  public struct Findings: Hashable, Sendable {
    /// The errors, each beginning with a file and line.
    public var mistakes: [String] = []
    /// Problems that may not exist on a worker, and files that could not be checked.
    public var warnings: [String] = []
  }

  private let root: String
  private let path: String
  private var probe: RuntimeProbe

  /// - Parameters:
  ///   - root: the absolute path of the module's directory.
  ///   - path: the `PATH` in which to look for the runtimes.
  public init(root: String, path: String) {
    self.root = root
    self.path = path
    probe = RuntimeProbe(path: path)
  }

  /// Checks one function. Blocks while the checker runs.
  public mutating func findings(of function: HandlerFunction) -> Findings {
    func unchecked(_ why: String) -> Findings {
      Findings(warnings: ["cannot check \(function.file) in advance: \(why)"])
    }
    // esbuild checks JavaScript too.
    let checker: HandlerRuntime = function.runtime == .python ? .python : .typescript
    guard probe.has(checker) else { return unchecked("this machine needs \(checker.programs)") }
    let answer: HostProgram.Answer?
    do {
      answer = try PrivateDirectory.with { folder in
        // Version managers need HOME to find their programs.
        let home = HostFiles.variable("HOME").map { ["HOME=\($0)"] } ?? []
        return HostProgram.run(
          try Launcher.check(function, in: root, from: folder),
          environment: ["PATH=\(path)", "TMPDIR=\(folder)", "LANG=C.UTF-8"] + home,
          within: .seconds(120))
      }
    } catch {
      return unchecked("\(error)")
    }
    guard let answer else { return unchecked("the check timed out after two minutes") }
    let lines = answer.output.split(separator: "\n").map(String.init)
    switch answer.status {
    case 0: return Findings(warnings: lines)
    case Launcher.mistakeStatus: return FunctionCheck.sorted(lines, of: function)
    default: return unchecked(lines.last ?? "the checker failed with exit code \(answer.status)")
    }
  }

  private static func sorted(_ lines: [String], of function: HandlerFunction) -> Findings {
    // The Python checker stops at its first error.
    guard function.runtime != .python else {
      return Findings(mistakes: lines.suffix(1), warnings: lines.dropLast())
    }
    // Node's `require` also finds packages that the worker's distribution has installed.
    let isCommonJS = function.runtime == .javascript && !function.file.hasSuffix(".mjs")
    let arePackages = lines.allSatisfy {
      $0.contains(": Could not resolve \"") && !$0.contains(": Could not resolve \".")
    }
    return isCommonJS && arePackages ? Findings(warnings: lines) : Findings(mistakes: lines)
  }
}
