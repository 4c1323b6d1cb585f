import Archives
import Client
import Gateway
import HTTPTypes
import HummingbirdCore
import Messages
import NIOCore
import NIOPosix
import Units
import YAML

/// Deploys a module in two steps. `forms.js` uploads the archive and puts its hash and manifest
/// into the form. The form then shows a dry run and applies the module.
enum ModuleUpload {
  static let link = Link.modules / "-" / "apply"
  /// The maximum size of an archive, which equals the node's limit.
  private static let maxBytes = 64 << 20
  private static let maxManifestBytes = 1 << 20

  static func apply(_ context: RequestContext) async throws -> Form {
    let enable = Field("enable", "Enable the module even if it was disabled", .checkbox)
    let archive = Field(
      "archive", "Archive", .file(.modules / "-" / "upload"),
      hint: "Create it with: tar czf module.tgz -C DIRECTORY ."
    )
    let name = Field("name", "Name", .text, hint: "Needed only if the manifest has no name.")
    var form = Form(
      "Upload module", [archive, name, .hidden("bundle"), .hidden("manifest"), enable], context,
      back: .modules)
    form.about =
      """
      Choose a tar or zip archive with <code>module.yaml</code> or <code>module.json</code> at the \
      top level. Nothing changes until you apply it.
      """
    form.command = CLICommand("module apply", "DIRECTORY").flag(
      "enable", if: form.values.flag("enable"))
    // The node reports a manifest that cannot be read.
    let text = form.values.bytes("manifest")
    let source = try? ManifestSource(request: text, name: form.values.text("name"))
    let manifest = source?.json ?? text
    // A new module is always enabled, because nobody can have disabled it.
    var isNew = false
    if let name = (try? JSON(parsing: manifest))?["name"]?.text, !name.isEmpty {
      let known: Module? = try await context.readIfServed(
        Methods.ModuleService.getModule, GetModuleRequest(module: name))
      isNew = known == nil
    }
    let request = ApplyModuleRequest(
      manifest: manifest, bundle: form["bundle"], enable: isNew || form.values.flag("enable"))
    try await form.tryOut(context) { _ in
      guard !request.bundle.isEmpty else { return "" }
      var dryRun = request
      dryRun.validateOnly = true
      let answer = try await send(dryRun, from: source, context)
      return """
        <p>Dry run of <b>\(answer.module?.name ?? "") \(answer.module?.moduleVersion ?? "")</b></p>\
        \(context.callouts(answer.codedWarnings))\(ModuleForms.changes(answer.changes))
        """
    }
    return form.submits("Apply") { _ in
      guard !request.bundle.isEmpty else {
        throw Failure.field("archive", .fieldInvalid, "choose a file first")
      }
      let answer = try await send(request, from: source, context)
      return .done("Applied.", at: answer.module?.link ?? .modules)
    }
  }

  private static func send(
    _ request: ApplyModuleRequest, from source: ManifestSource?, _ context: RequestContext
  ) async throws -> ApplyModuleResponse {
    do {
      return try await context.write(Methods.ModuleService.applyModule, request)
    } catch var problem as HTTPProblem {
      problem.failure = source?.locating(problem.failure) ?? problem.failure
      throw problem
    }
  }

  /// Receives an archive. The JSON response has either the values for the form or `error`.
  static func receive(_ context: RequestContext, _ request: Request) async throws -> Response {
    var (members, status) = ([JSON.Member](), HTTPResponse.Status.ok)
    do {
      // Check the role first, to avoid reading and unpacking 64 MiB for a user whom the node would
      // reject.
      guard context.may(.operator) else {
        throw Failure(
          .permissionDenied, .permissionDenied, "uploading a module requires the operator role")
      }
      members = try await context.node.access.withBody(of: request, maximum: maxBytes) { archive in
        let pool = NIOThreadPool.singleton
        let manifest = try await pool.runIfActive { try ModuleUpload.manifest(in: archive) }
        let hash = try await pool.runIfActive { ContentHash(of: archive).description }
        try await upload(archive, hash, context)
        return [JSON.Member("bundle", .string(hash)), JSON.Member("manifest", .string(manifest))]
      }
    } catch {
      let problem = try HTTPProblem(any: error)
      (members, status) = ([JSON.Member("error", .string(problem.failure.message))], problem.status)
    }
    var response = Body(Bytes(JSON.object(members).encoded.utf8))
      .response(type: "application/json", status: status, to: request.headers)
    if status != .ok { response.headers[.connection] = "close" }
    return response
  }

  /// Returns the manifest for the form. YAML is wrapped in a JSON string, so that its white space
  /// survives the form.
  static func manifest(in archive: Bytes) throws(Failure) -> String {
    func refusal(_ why: String) -> Failure { .field("archive", .fieldInvalid, why) }
    let names = ManifestSource.fileNames
    var manifests: [String: Bytes] = [:]
    var nested: String?
    do {
      try BundleReader.read(archive) { reader in
        while let entry = try reader.next() {
          let isManifest = names.contains(entry.path) && !entry.isDirectory
          if names.contains(where: { entry.path.hasSuffix("/" + $0) }) {
            nested = nested ?? entry.path
          }
          var content = Bytes()
          // If two entries have the same name, the later one wins, as it does when the archive is
          // extracted.
          while case let piece = try reader.piece(), !piece.isEmpty {
            if isManifest, content.count <= maxManifestBytes { content += piece }
          }
          if isManifest { manifests[entry.path] = content }
        }
      }
    } catch {
      throw refusal("\(error)")
    }
    guard manifests.count < 2 else {
      throw refusal("the archive \(ManifestSource.conflict(between: manifests.keys.sorted()))")
    }
    guard let (manifestName, found) = manifests.first else {
      let hint = nested.map {
        """
        , only \($0.prefix(bytes: 200)): archive the directory's contents instead of the \
        directory
        """
      }
      throw refusal("the archive has no module.yaml or module.json at the top level\(hint ?? "")")
    }
    guard found.count <= maxManifestBytes else {
      throw refusal("\(manifestName) is larger than 1 MiB")
    }
    do {
      let bytes = try TextFileDecoder.utf8(found)
      let text = String(decoding: bytes, as: UTF8.self)
      if manifestName.hasSuffix(".json") { return text }
      _ = try ManifestSource(yaml: bytes, name: "")
      return JSON.string(text).encoded
    } catch {
      throw refusal("\(manifestName), \(error)")
    }
  }

  private static func upload(_ archive: Bytes, _ hash: String, _ context: RequestContext)
    async throws
  {
    let known: Bundle? = try await context.readIfServed(
      Methods.ModuleService.getBundle, GetBundleRequest(hash: hash))
    guard known?.complete != true else { return }
    let (first, step) = (min(archive.count, Int(clamping: known?.received ?? 0)), 256 << 10)
    let starts = AsyncStream<Int> { starts in
      for start in stride(from: first, to: archive.count, by: step) { starts.yield(start) }
      starts.finish()
    }
    _ = try await context.node.access.upload(
      starts.map { ByteBuffer(bytes: archive[$0...].prefix(step)) },
      as: UploadBundleRequest(hash: hash, size: UInt64(archive.count), offset: UInt64(first)),
      context.node.options(isRead: false, within: NodeAccess.uploadTime))
  }
}
