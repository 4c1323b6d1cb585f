internal import ArgumentParser
internal import Client
internal import Messages
internal import Sandbox
internal import Units

struct ModuleApply: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "apply",
    abstract: "Deploy a module from a directory.",
    discussion: """
      Uploads a directory that contains a manifest, and registers the jobs, schedules and \
      listeners that it defines. It prints the planned changes first, and then the changes that were \
      made. Anything that you disabled, paused, added or edited manually is preserved.

      Examples:
        clusterctl module apply cluster/examples/datacenter
        clusterctl module apply ./billing --dry-run
      """, aliases: ["push"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The directory that contains module.yaml or module.json.", completion: .directory)
  var directory: String
  @Flag(help: "Show what would change, without changing anything.") var dryRun = false
  @Flag(
    inversion: .prefixedNo,
    help: """
      Whether to enable the module. By default, a new module is enabled and a disabled module \
      stays disabled.
      """)
  var enable: Bool?
  @Flag(
    help: "Do not check the handler functions with this machine's Node.js, esbuild and python3.")
  var noCheck = false
  @Option(
    help: ArgumentHelp(
      "Upload this file or directory even though its name starts with a dot. Can be repeated.",
      valueName: "path"))
  var include: [String] = []

  func run(on cluster: Cluster) async throws {
    let folder = try ModuleFolder.read(directory, including: include, checksFunctions: !noCheck)
    Terminal.warn(folder.warnings)
    if let notice = folder.omissionNotice { Terminal.printError(notice) }
    do {
      try await apply(folder, on: cluster)
    } catch var problem as Problem {
      problem.message = folder.file.prefix(forField: problem.field) + problem.message
      throw problem
    }
  }

  private func apply(_ folder: ModuleFolder, on cluster: Cluster) async throws {
    let known = try await known(folder, on: cluster)
    var request = ApplyModuleRequest(manifest: folder.manifest, bundle: folder.hash)
    request.enable = enable ?? (known == nil)
    request.functions = folder.functions
    if dryRun {
      var plan = try await plan(request, on: cluster)
      if let known, !plan.hasWarning(.handlerNotInBundle) {
        let lost = try await lostHandlers(of: known, on: cluster)
          .filter { !plan.warnings.contains($0.message) }
        plan.codedWarnings += lost
        Terminal.warn(lost.map(\.message))
      }
      let schedules = await ScheduleMeaning.lines(folder.manifest, plan.changes, on: cluster)
      return Printer(format: cluster.output).object(plan, name: plan.module?.name ?? "") {
        schedules + lines(of: plan, .would, known, folder)
      }
    }
    try await ModuleApply.resuming(for: cluster.timeout) { try await upload(folder, on: cluster) }
    let isText = cluster.output == .table || cluster.output == .wide
    if isText && known != nil {
      let plan = try await plan(request, on: cluster)
      for line in ModuleChanges(tense: .will).lines(plan.changes) { Terminal.printError(line) }
    }
    let answer: ApplyModuleResponse = try await cluster.write(
      Methods.ModuleService.applyModule, request)
    let schedules = await ScheduleMeaning.lines(folder.manifest, answer.changes, on: cluster)
    Printer(format: cluster.output).object(answer, name: answer.module?.name ?? "") {
      schedules + lines(of: answer, .done, known, folder)
    }
  }

  /// Warns about attached jobs whose handler files are missing from the directory. The cluster
  /// cannot check this before the upload.
  private func lostHandlers(of module: Module, on cluster: Cluster) async throws -> [Warning] {
    let lost = try await ModuleJobs(of: module, on: cluster).attached.compactMap {
      job -> Warning? in
      if job.handler.isEmpty { return nil }
      let file = HandlerFunction(named: job.handler)?.file ?? job.handler
      let isThere = [file, job.handler].contains { HostFiles.isFile("\(directory)/\($0)") }
      let text = "job '\(job.name)' runs \(file), which is not in the bundle"
      return isThere ? nil : Warning(.handlerNotInBundle, about: job.handler, message: text)
    }
    guard lost.count > 100 else { return lost }
    return lost.prefix(100) + [Warning(.moreWarnings, message: "and \(lost.count - 100) more")]
  }

  /// Returns the deployed module, or nil if the module is new.
  private func known(_ folder: ModuleFolder, on cluster: Cluster) async throws -> Module? {
    // Mistakes in the manifest are reported when the cluster checks it.
    guard let name = (try? JSON(parsing: folder.manifest))?["name"]?.text, !name.isEmpty else {
      return nil
    }
    do {
      return try await cluster.read(
        Methods.ModuleService.getModule, GetModuleRequest(module: name))
    } catch let problem as Problem where problem.status == .missing {
      return nil
    }
  }

  private func plan(
    _ request: ApplyModuleRequest, on cluster: Cluster
  ) async throws -> ApplyModuleResponse {
    var request = request
    request.validateOnly = true
    return try await cluster.write(Methods.ModuleService.applyModule, request)
  }

  private func lines(
    of answer: ApplyModuleResponse, _ tense: ModuleChanges.Tense, _ known: Module?,
    _ folder: ModuleFolder
  ) -> [String] {
    let module = answer.module ?? Module()
    var lines = ModuleChanges(tense: tense).lines(answer.changes)
    if let known, known.state == .disabled, module.state == .disabled {
      let note = known.disabled.map(\.note) ?? ""
      lines.append(
        "module \(module.name) stays disabled\(note.isEmpty ? "" : ": \(note)"); to enable it: "
          + "clusterctl module enable \(module.name)")
    }
    lines.append(ModuleText.summary(module))
    return lines
  }

  /// Retries an upload that a leader change has interrupted, for up to `limit` after the first
  /// interruption. The client does not retry streams by itself. The cluster keeps the chunks that
  /// it has already stored.
  static func resuming(for limit: TimeSpan, _ upload: () async throws -> Void) async throws {
    var deadline: Instant?
    while true {
      do {
        return try await upload()
      } catch let problem as Problem where problem.isTransient {
        if let deadline, TimeText.now() >= deadline { throw problem }
        deadline = deadline ?? TimeText.now() + limit
        try await Task.sleep(for: .milliseconds(100))
      }
    }
  }

  private func upload(_ folder: ModuleFolder, on cluster: Cluster) async throws {
    let known: Bundle? = try? await cluster.read(
      Methods.ModuleService.getBundle, GetBundleRequest(hash: folder.hash))
    if known?.complete == true { return }
    var options = CallOptions()
    options.timeout = .seconds(120)
    let stream = cluster.client.stream(
      Methods.ModuleService.uploadBundle.path, nil, options, keepsOpen: true)
    var offset = Int(known?.received ?? 0)
    let chunk = 256 << 10
    offset -= offset % chunk
    // Start over if another client has sent different, longer data under this hash.
    if offset >= folder.archive.count { offset = 0 }
    repeat {
      let data = Bytes(folder.archive[offset..<min(offset + chunk, folder.archive.count)])
      stream.send(
        UploadBundleRequest(
          hash: folder.hash, size: UInt64(folder.archive.count), offset: UInt64(offset),
          data: data, crc32c: CRC32C(data).value
        ).encoded())
      offset += data.count
    } while offset < folder.archive.count
    stream.halfClose()
    do {
      for try await _ in stream {}
    } catch let error as CallError {
      throw Problem(error, cluster.context)
    }
  }
}
