public import Sandbox
public import Units

/// Provides the programs in `Assets` that call, compile and check handler functions. They are
/// built into the program, so that a worker needs only the runtime installed.
public enum Launcher {
  /// The files that `compile` writes.
  public static func compiledFiles(of file: String) -> [String] {
    file.hasSuffix(".py") ? ["bytecode"] : ["handler.mjs", "handler.mjs.map"]
  }

  /// The exit status of `compile` and `check` for an error in the handler's source.
  public static let mistakeStatus: Int32 = 65

  /// A hash of the compiler, so that builds with different compilers do not use each other's
  /// output.
  public static let compilerVersion = Hash128(
    of: Bytes((asset("compile.mjs") + asset("precompile.py")).utf8))

  /// Returns the name and contents of the file that declares the context's types.
  public static func types(of runtime: HandlerRuntime) -> (name: String, text: String) {
    let name = runtime == .python ? "carillon_handler.py" : "carillon-handler.d.ts"
    return (name, asset(name))
  }

  private static let pythonModules = ["launch", "handler", "json", "reuse", "unawaited", "tasks"]
    .map { "carillon_\($0).py" }

  /// The files that `call` needs, by name.
  static var callingFiles: [String: Bytes] {
    let names =
      pythonModules + ["launch.py", "conversations.cjs"]
      + ["launch", "context", "compile", "reuse", "unawaited"].map { "\($0).mjs" }
    return Dictionary(uniqueKeysWithValues: names.map { ($0, Bytes(asset($0).utf8)) })
  }

  /// The arguments with which Python prints the launcher's byte code.
  static var byteCodeArguments: [String] {
    ["-I", "-S", "-B", "-c", asset("bytecode.py")] + pythonModules.flatMap { [$0, asset($0)] }
  }

  /// Returns the command that calls the function.
  ///
  /// - Parameters:
  ///   - compiled: the directory that `compile` wrote to. If nil, the launcher compiles TypeScript
  ///     itself, into a directory in `scratch`.
  ///   - folder: the directory of a `LauncherStore`.
  public static func call(
    _ function: HandlerFunction, in root: String, compiled: String?, scratch: String,
    from folder: String
  ) -> [String] {
    let arguments = [root, function.file, function.name]
    guard function.runtime != .python else {
      return python("\(folder)/launch.py") + arguments + [compiled ?? ""]
    }
    let node = ["/usr/bin/env", "node", "--enable-source-maps", "\(folder)/launch.mjs"]
    return node + arguments + [scratch + "/compiled", compiled].compactMap(\.self)
  }

  /// Writes the compiler into `folder`, and returns the command that puts `compiledFiles` there too.
  public static func compile(
    _ file: String, in root: String, into folder: String
  ) throws(HostFiles.Failure) -> [String] {
    if file.hasSuffix(".py") {
      let script = asset("precompile.py")
      return ["/usr/bin/env", "python3", "-ISBWignore", "-c", script, root, folder + "/bytecode"]
    }
    try write(["compile.mjs"], into: folder)
    return ["/usr/bin/env", "node", "\(folder)/compile.mjs", "build", root, file, folder]
  }

  /// Writes the checker into `folder`, and returns the command that prints the function's errors.
  static func check(
    _ function: HandlerFunction, in root: String, from folder: String
  ) throws(HostFiles.Failure) -> [String] {
    let arguments = [root, function.file, function.name]
    guard function.runtime != .python else {
      try write(["check.py"], into: folder)
      return python("\(folder)/check.py") + arguments
    }
    try write(["compile.mjs"], into: folder)
    return ["/usr/bin/env", "node", "\(folder)/compile.mjs", "check"] + arguments
  }

  /// `-B` stops root from writing bytecode into a read-only bundle, which would then count as
  /// corrupt.
  private static func python(_ file: String) -> [String] {
    ["/usr/bin/env", "python3", "-B", file]
  }

  private static func write(_ names: [String], into folder: String) throws(HostFiles.Failure) {
    try HostFiles.makeDirectories(folder)
    for name in names {
      try HostFiles.write(Bytes(asset(name).utf8), to: "\(folder)/\(name)", mode: 0o644)
    }
  }

  private static func asset(_ name: String) -> String {
    guard let found = AssetFiles.all.first(where: { $0.name == name }) else {
      preconditionFailure("Sources/3-IO/Functions/Assets has no \(name): run tools/generate")
    }
    return found.text
  }
}
