import CLinux
import Units

/// Recognizes the commands that need no shell: a path, followed by words in which a shell would change
/// nothing (decision 0095).
enum PlainCommand {
  static let shell = "/bin/sh"

  /// The variables that a shell sets by itself, or that can change what it does.
  private static let specialVariables: Set<Substring> = [
    "_", "IFS", "LD_AUDIT", "LD_PRELOAD", "LINENO", "OLDPWD", "OPTIND", "PPID", "PWD",
  ]
  private static let maxVariables = 1_024

  /// Returns the words of the command that `arguments` give to the default shell, or nil if the shell
  /// would do more than run them.
  static func words(of arguments: [String], environment: [String]) -> [String]? {
    guard arguments.count == 3, arguments[0] == shell, arguments[1] == "-c" else { return nil }
    var text = arguments[2].utf8[...]
    while text.last == UInt8(ascii: "\n") { text.removeLast() }
    let words = text.split { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") }
    guard let path = words.first,
      ["/", "./", "../"].contains(where: { path.starts(with: $0.utf8) }),
      words.joined().allSatisfy({ isInName($0) || "%+,-./:=@".utf8.contains($0) }),
      passesUnchanged(environment)
    else { return nil }
    return words.map { String(decoding: $0, as: UTF8.self) }
  }

  /// A shell drops variables with invalid names, and all but the last of those with the same name.
  private static func passesUnchanged(_ environment: [String]) -> Bool {
    var names = specialVariables
    return environment.count <= maxVariables
      && environment.allSatisfy { variable in
        let name = variable.utf8.prefix(while: isInName)
        return name.first ?? 0 > UInt8(ascii: "9")
          && variable.utf8[name.endIndex...].first == UInt8(ascii: "=")
          && names.insert(Substring(name)).inserted
      }
  }

  private static func isInName(_ byte: UInt8) -> Bool {
    switch Unicode.Scalar(byte) {
    case "0"..."9", "A"..."Z", "a"..."z", "_": true
    default: false
    }
  }

  /// Whether the host's shell gives the same results as a start without it. Debian's dash does. Bash, for
  /// example, adds variables, and replaces itself with the program.
  static func matchesShell(through server: ForkServer) -> Bool {
    let script = "/bin/cat /proc/$$/environ; kill -s USR1 $$"
    return [[shell], ["/dev/null/missing"]].allSatisfy { words in
      let results = [nil, words].map { try? result(of: words[0], plain: $0, input: script, server) }
      return results[0] != nil && results[0] == results[1]
    }
  }

  /// Returns how a command ends, followed by its output, in which variables may come in any order.
  private static func result(
    of command: String, plain: [String]?, input: String, _ server: ForkServer
  ) throws(Kernel.Failure) -> [String] {
    var descriptors = [try Kernel.memoryFile(Bytes(input.utf8))]
    defer { descriptors.forEach(Kernel.close) }
    let pipe = try Kernel.pipe()
    descriptors += [pipe.write, pipe.read]
    var spawn = Kernel.Spawn(
      arguments: [shell, "-c", command], environment: ["A=1"], directory: "/",
      descriptors: [descriptors[0], pipe.write, pipe.write])
    spawn.plainCommand = plain
    let end = try Kernel.test(spawn, through: server)
    var output = Bytes()
    Kernel.setNonblocking(pipe.read)
    _ = Kernel.read(pipe.read, limit: 4_096, into: &output)
    return ["\(end.exit_code) \(end.signal)"]
      + output.split(separator: 0).map { String(decoding: $0, as: UTF8.self) }.sorted()
  }
}
