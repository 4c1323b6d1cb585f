/// The comments of `proto/`, which the embedded descriptors lack.
package enum Comments {
  /// Returns the paragraphs of the comment on a declaration, such as `carillon.v1.Job.queue`.
  package static func paragraphs(on name: String) -> [String] {
    (byName[name] ?? "").split(separator: "\t").map(String.init)
  }

  private static let byName: [String: Substring] = {
    var comments: [String: Substring] = [:]
    for line in text.utf8.split(separator: UInt8(ascii: "\n")) {
      let name = line.prefix { $0 != UInt8(ascii: " ") }
      comments[String(Substring(name))] = Substring(line[name.endIndex...].dropFirst())
    }
    return comments
  }()
}
