internal import ArgumentParser
internal import Functions
internal import Sandbox
internal import Units

struct ModuleInit: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "init",
    abstract: "Create a new module from a template.",
    discussion: """
      Writes a working module with one job, one listener and their type definitions. The module \
      is named after its directory. Existing files are never overwritten.

      Examples:
        clusterctl module init billing --language ts
        clusterctl module init --language python
      """)

  @Argument(
    help:
      "The directory for the module, which is created if necessary (default: the current directory).",
    completion: .directory)
  var directory = "."
  @Option(help: "The language of the handlers.") var language: ModuleTemplate.Language

  func run() async throws {
    try directory.checkNamesDirectory()
    let given =
      directory.hasPrefix("/") ? directory : "\(HostFiles.resolved(".") ?? "")/\(directory)"
    let root = HostFiles.resolved(given) ?? given
    let template = ModuleTemplate(name: ModuleManifest.name(ofFolder: root), language: language)
    guard !template.name.isEmpty else {
      throw Problem(
        """
        cannot derive a module name from \(root), because the directory name has no letters or \
        digits
        """,
        hint: "choose a directory such as 'billing'", status: .usage)
    }
    let paths = ModuleManifest.fileNames(in: root) + template.files.map(\.path)
    if let taken = paths.first(where: { HostFiles.resolved("\(root)/\($0)") != nil }) {
      throw Problem(
        "\(directory)/\(taken) already exists", hint: "choose an empty directory",
        status: .data)
    }
    do throws(HostFiles.Failure) {
      for (path, text) in template.files {
        let file = "\(root)/\(path)"
        try HostFiles.makeDirectories(String(file[..<(file.lastIndex(of: "/") ?? file.endIndex)]))
        try HostFiles.write(Bytes(text.utf8), to: file, mode: path.hasSuffix(".sh") ? 0o755 : 0o644)
      }
    } catch {
      throw Problem(error.description, status: .disk)
    }
    let isPlain = directory.allSatisfy { $0.isLetter || $0.isNumber || "./_-".contains($0) }
    let folder = isPlain ? directory : directory.shellQuoted
    Terminal.print(
      """
      module \(template.name): \(template.files.map(\.path).joined(separator: ", "))
      try it here:     clusterctl module run \(folder) \(template.job)
      on the cluster:  clusterctl module apply \(folder) && clusterctl run \(template.job) \
      --wait
      """)
  }
}

struct ModuleTypes: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "types", abstract: "Print the type definitions for handler functions.",
    discussion: """
      The definitions describe the context object that a handler function receives, for use by \
      editors and type checkers.

      Examples:
        clusterctl module types --language ts > carillon-handler.d.ts
        clusterctl module types --language python > carillon_handler.py
      """)

  enum Language: String, ExpressibleByArgument, CaseIterable { case ts, python }

  @Option(help: "The language of the handlers.") var language: Language

  func run() async throws {
    Terminal.print(
      String(Launcher.types(of: language == .ts ? .typescript : .python).text.dropLast()))
  }
}
