internal import Messages
internal import Sandbox

extension JobFile {
  /// - Parameter paths: Files, directories of YAML and JSON files, or `-` for standard input.
  static func read(_ paths: [String]) throws -> [WantedJob] {
    var all: [WantedJob] = []
    var seen: Set<String> = []
    // A link, or a directory inside another one, leads to the same file twice.
    for path in try paths.flatMap(files)
    where seen.insert(HostFiles.resolved(path) ?? path).inserted {
      guard let text = try JSONFile.text(path, limit: maxBytes) else {
        throw Problem("file not found: \(path)", status: .missing)
      }
      let name = path == "-" ? "standard input" : path
      all += try FileObject.documents(file: name, text: text).flatMap(jobs)
    }
    var first: [String: FileObject] = [:]
    for wanted in all {
      guard let earlier = first.updateValue(wanted.source, forKey: wanted.job.name) else {
        continue
      }
      throw wanted.source.problem("job \(wanted.job.name) is already defined at \(earlier.place)")
    }
    return all
  }

  private static func files(at path: String) throws -> [String] {
    guard path != "-", HostFiles.isDirectory(path) else { return [path] }
    let folder = try JobFolder(path)
    for note in folder.notes { Terminal.printError(note) }
    guard !folder.files.isEmpty else {
      throw Problem("\(path) contains no .yaml, .yml or .json files", status: .missing)
    }
    return folder.files
  }
}
