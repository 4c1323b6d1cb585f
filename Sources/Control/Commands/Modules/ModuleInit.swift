internal import ArgumentParser
internal import Functions
internal import Sandbox
internal import Units

struct ModuleInit: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "init",
    abstract: "Write a new module that runs: a job, a listener and their types.",
    discussion: """
      The module is named after its folder. No file is overwritten.
      Examples:
        clusterctl module init billing --language ts
        clusterctl module init --language python
      """)

  @Argument(help: "The folder, which is created if it is missing.", completion: .directory)
  var directory = "."
  @Option(help: "The language of its handlers.") var language: ModuleTemplate.Language

  func run() async throws {
    try directory.checkNamesDirectory()
    let given =
      directory.hasPrefix("/") ? directory : "\(HostFiles.resolved(".") ?? "")/\(directory)"
    let root = HostFiles.resolved(given) ?? given
    let template = ModuleTemplate(name: ModuleManifest.name(ofFolder: root), language: language)
    guard !template.name.isEmpty else {
      throw Problem(
        "the name of \(root) has no letter or digit to name the module after",
        hint: "choose a folder such as 'billing'", status: .usage)
    }
    if let taken = template.files.first(where: { HostFiles.resolved("\(root)/\($0.path)") != nil })
    {
      throw Problem(
        "\(directory)/\(taken.path) exists", hint: "choose an empty folder", status: .data)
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
    let folder = isPlain ? directory : "'\(directory.replacing("'", with: "'\\''"))'"
    Terminal.print(
      """
      module \(template.name): \(template.files.map(\.path).joined(separator: ", "))
      try it here:     clusterctl module run \(folder) \(template.job)
      on the cluster:  clusterctl module apply \(folder) && clusterctl execution run \(template.job) --wait
      """)
  }
}

struct ModuleTypes: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "types", abstract: "Print the types of the context that handler functions get.",
    discussion: """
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
