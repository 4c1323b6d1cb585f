public import Units

/// Detects a script that defines a function but never calls it. Such a handler would do nothing, yet
/// end as COMPLETED.
///
/// Only unindented lines are examined, which are the top-level statements of a formatted file.
public enum UncalledFunction {
  /// Longer files are not read.
  public static let maxBytes = 64 << 10

  /// Returns why the file must not run as a script, or nil if it does something or is in another
  /// language.
  public static func problem(file: String, source: Bytes) -> String? {
    name(file: file, source: source).map {
      """
      \(file) runs as a script and never calls its function: set "handler": "\(file)#\($0)", or call \
      the function at the end of the file. If the script works without that function, delete it
      """
    }
  }

  /// Returns the function that was most likely meant to be called.
  public static func name(file: String, source: Bytes) -> String? {
    guard let runtime = HandlerFunction.runtime(ofFile: file), source.count <= maxBytes else {
      return nil
    }
    let text = source.dropFirst(source.starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0)
    let lines = text.split { $0 == 10 || $0 == 13 }.map { String(decoding: $0, as: UTF8.self) }
    let names = runtime == .python ? pythonFunctions(lines) : exports(lines)
    return ["default", "main", "handler", "run"].first(where: names.contains) ?? names.last
  }

  /// Returns the functions of a file that contains only definitions and setup, or none if it does
  /// anything else.
  private static func pythonFunctions(_ lines: [String]) -> [String] {
    let fences = [("\"\"\"", "\"\"\""), ("'''", "'''")]
    let setup = [
      "import ", "from ", "class ", "@", "except", "else:", "finally:", "if TYPE_CHECKING",
      "logging.",
      "sys.path", "warnings.", "load_dotenv(",
    ]
    var names: [String] = []
    var hasBlock = false
    for line in statements(lines, fences: fences, comment: "#") {
      if let name = word(after: ["def ", "async def "], in: line) {
        if !name.hasPrefix("_") { names.append(name) }
      } else if line.hasPrefix("try:") {
        // A `try` around imports comes before the functions. A later one may well call a function.
        hasBlock = hasBlock || !names.isEmpty
      } else if !begins(line, with: setup), !isAssignment(line, without: names) {
        return []
      }
    }
    // An assignment can reach a function through a class, a continuation line or `map(function, …)`.
    var uses: [Substring: Int] = [:]
    for line in lines {
      for part in line.split(omittingEmptySubsequences: false, whereSeparator: "(),]".contains)
        .dropLast()
      {
        let word = part.reversed().prefix { $0.isLetter || $0.isNumber || $0 == "_" }.count
        if part.dropLast(word).last != "." { uses[part.suffix(word), default: 0] += 1 }
      }
    }
    return hasBlock ? [] : names.filter { uses[$0[...], default: 0] <= 1 }
  }

  /// Returns the exports of a file that contains only declarations, or none if it does anything
  /// else.
  private static func exports(_ lines: [String]) -> [String] {
    let named = [
      "export async function ", "export function ", "export const ", "module.exports.", "exports.",
    ]
    let declarations = [
      "import ", "export ", "function", "async function", "class ", "type ", "interface ", "enum ",
      "declare ", "\"use strict", "'use strict", "require(", "dotenv.",
      // These are lines that tsc and esbuild write in CommonJS output.
      "Object.defineProperty(exports", "__export(", "0 && ",
    ]
    var names: [String] = []
    for line in statements(lines, fences: [("/*", "*/"), ("`", "`")], comment: "//") {
      if begins(line, with: ["export default ", "module.exports =", "module.exports="]) {
        let members = line.drop { $0 != "=" }.dropFirst().drop { $0 == " " }
        let first = members.first == "{" ? word(at: members.dropFirst().drop { $0 == " " }) : ""
        names.append(line.hasPrefix("module") && !first.isEmpty ? first : "default")
      } else if let name = word(after: named, in: line) {
        names.append(name)
      } else if begins(line, with: ["const ", "let ", "var "]) {
        if line.contains("= await ") || names.contains(where: { line.contains("\($0)(") }) {
          return []
        }
      } else if !begins(line, with: declarations) {
        return []
      }
    }
    return names
  }

  /// Returns the lines that begin a statement: those that are not indented, do not begin with a
  /// closing bracket, and are outside comments and multi-line strings.
  private static func statements(
    _ lines: [String], fences: [(open: String, close: String)], comment: String
  ) -> [String] {
    var closing: String?
    return lines.filter { line in
      let isInside = closing != nil
      if !isInside, begins(line, with: [comment, "#!"]) { return false }
      if let mark = closing {
        if line.contains(mark) { closing = nil }
      } else if let fence = fences.first(where: { line.contains($0.open) }) {
        let count = line.ranges(of: fence.open).count
        let isOpen = fence.open == fence.close ? count % 2 == 1 : !line.contains(fence.close)
        if isOpen { closing = fence.close }
      }
      return !isInside && !begins(line, with: [" ", "\t", ")", "]", "}"] + fences.map(\.open))
    }
  }

  /// Whether the line is an assignment, `NAME = …`, that calls none of the file's functions.
  private static func isAssignment(_ line: String, without functions: [String]) -> Bool {
    let rest = line.dropFirst(word(at: line[...]).count).drop { $0 == " " }
    return (rest.hasPrefix("=") || rest.hasPrefix(":") && rest.contains("="))
      && !functions.contains { line.contains("\($0)(") }
  }

  private static func begins(_ line: String, with prefixes: [String]) -> Bool {
    prefixes.contains(where: line.hasPrefix)
  }

  private static func word(after prefixes: [String], in line: String) -> String? {
    prefixes.first(where: line.hasPrefix).map { word(at: line.dropFirst($0.count)) }
  }

  private static func word(at text: Substring) -> String {
    String(text.prefix { $0.isLetter || $0.isNumber || $0 == "_" || $0 == "$" })
  }
}
