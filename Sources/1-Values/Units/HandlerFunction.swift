/// The runtime that a worker needs to call a function. The raw values are those of the API.
public enum HandlerRuntime: String, Hashable, Sendable, CaseIterable {
  case typescript, javascript, python

  /// The programs that a worker needs in its handlers' `PATH`.
  public var programs: String {
    switch self {
    case .typescript: "node 18 or newer and esbuild 0.17 or newer"
    case .javascript: "node 18 or newer"
    case .python: "python3 3.8 or newer"
    }
  }
}

/// A handler that is a function in a file, as opposed to a program.
///
/// Apply uses this type to parse handlers, so a change to what it recognizes needs a new machine
/// version.
public struct HandlerFunction: Hashable, Sendable {
  public var file: String
  /// The name of the function, or `default` for the default export.
  public var name: String
  public var runtime: HandlerRuntime

  /// Parses `file#name`. Returns nil for any other text.
  public init?(named handler: String) {
    let bytes = handler.utf8
    guard let mark = bytes.lastIndex(of: UInt8(ascii: "#")) else { return nil }
    let rest = bytes[mark...].dropFirst()
    file = String(decoding: bytes[..<mark], as: UTF8.self)
    name = String(decoding: rest, as: UTF8.self)
    guard !rest.isEmpty, !rest.contains(UInt8(ascii: "/")), !rest.contains(UInt8(ascii: ".")),
      let runtime = HandlerFunction.runtime(ofFile: file)
    else { return nil }
    self.runtime = runtime
  }

  /// Creates the default export of a `.ts`, `.mts` or `.mjs` file, which is the handler unless
  /// `isScript` is true for the file.
  public init?(defaultOf file: String) {
    guard [".ts", ".mts", ".mjs"].contains(where: { HandlerFunction.has($0, file) }),
      let runtime = HandlerFunction.runtime(ofFile: file)
    else { return nil }
    (self.file, name, self.runtime) = (file, "default", runtime)
  }

  /// Returns whether the system runs a file with the interpreter in its `#!` line.
  public static func isScript(isExecutable: Bool, head: some Sequence<UInt8>) -> Bool {
    isExecutable && head.starts(with: "#!".utf8)
  }

  /// Returns the runtime for the file's extension, or nil if there is none.
  public static func runtime(ofFile file: String) -> HandlerRuntime? {
    if [".ts", ".mts", ".cts"].contains(where: { has($0, file) }) { return .typescript }
    if [".js", ".mjs", ".cjs"].contains(where: { has($0, file) }) { return .javascript }
    return has(".py", file) ? .python : nil
  }

  /// Compares bytes, since the Unicode rules of `hasSuffix` differ between toolchains.
  private static func has(_ ending: String, _ file: String) -> Bool {
    file.utf8.reversed().starts(with: ending.utf8.reversed())
  }
}
