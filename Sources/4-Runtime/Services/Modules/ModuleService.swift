internal import Definitions
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Synchronization
internal import Units
internal import YAML

/// Implements `carillon.v1.ModuleService`: bundles, which are stored by content hash, and the
/// manifests that register their contents.
struct ModuleService {
  let context: ServiceContext

  func register(into router: inout Router) {
    typealias Method = Methods.ModuleService
    let context = context
    let check = BundleCheck(node: context.node)
    context.node.serve(into: &router, Method.uploadBundle, .leader) { call in
      BundleUpload(call, context, check).start()
    }
    let node = context.node
    node.serve(into: &router, Method.downloadBundle, .read) { call in
      do throws(Failure) {
        try BundleDownload(try DownloadBundleRequest(decoding: call.request), call, node).start()
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
    context.registerRead(&router, Method.getBundle, .getBundle)
    let deploys = ModuleDeploys(context: context, inspector: context.bundles)
    apply(&router, Method.applyModule, deploys)
    context.registerRead(&router, Method.getModule, .getModule)
    context.registerRead(&router, Method.listModules, .listModules)
    context.registerWrite(&router, Method.enableModule, .enableModule)
    context.registerWrite(&router, Method.disableModule, .disableModule)
    context.registerWrite(&router, Method.deleteModule, .deleteModule)
    rollback(&router, Method.rollbackModule, deploys)
    HookService(context: context).register(into: &router)
    node.serve(into: &router, Method.validateManifest, .read) { call in
      do throws(Failure) {
        let request = try ValidateManifestRequest(decoding: call.request)
        let checks = Checks(node, for: call.request)
        let isAccepted = node.runOffLoop(bytes: max(call.request.count, 16 << 10)) {
          checks.validate(request).encoded()
        } then: {
          call.respond($0, at: node.appliedPosition)
        }
        if !isAccepted { throw ServiceContext.busy }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  /// The manifest is logged as strict JSON that includes the module's name.
  private func apply(_ router: inout Router, _ method: Messages.Method, _ deploys: ModuleDeploys) {
    context.node.serve(into: &router, method, .write, checksLargeRequests: true) { call in
      let checks = Checks(context.node, for: call.request)
      // The request is converted on another thread.
      let converted = Mutex<ManifestSource?>(nil)
      context.handle(call, method, .applyModule) { command in
        let source = converted.withLock { $0 }
        deploys.submit(command, for: call) { answer in
          let result = answer.result.mapError { source?.locating($0) ?? $0 }
          call.finish(NodeAnswer(result, at: answer.position))
        }
      } _: { body throws(Failure) in
        var request = try ApplyModuleRequest(decoding: body)
        if let refusal = ManifestCheck.sizeRefusal(request.manifest) { throw refusal.clientFailure }
        let source: ManifestSource
        do throws(YAMLError) {
          source = try ManifestSource(request: request.manifest, name: request.name)
        } catch {
          throw error.manifestFailure
        }
        converted.withLock { $0 = source }
        (request.manifest, request.name) = (source.json, "")
        do throws(Failure) { try checks.manifest(source.json) } catch {
          throw source.locating(error)
        }
        return ServiceContext.ConvertedRequest(kind: .applyModule, body: request.encoded())
      }
    }
  }

  /// Apply does not read the store, so the earlier manifest is read first and then applied like a
  /// new one. Apply rejects it if the module has changed since.
  private func rollback(_ router: inout Router, _ method: Messages.Method, _ deploys: ModuleDeploys)
  {
    let node = context.node
    node.serve(into: &router, method, .write) { call in
      do throws(Failure) {
        let header = try context.header(.applyModule, call, method)
        node.query(Query(.rollback, call.request), for: call) { answer in
          guard case .success(let body) = answer.result else {
            return context.finish(call, answer, header) { ModuleService.module(of: $0) }
          }
          deploys.submit(Command(header, body: body), isRollback: true, for: call) {
            call.finish(ModuleService.module(of: $0))
          }
        }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  /// Extracts the module, with the changes to its jobs, from an `ApplyModule` response.
  private static func module(of answer: NodeAnswer) -> NodeAnswer {
    guard case .success(let bytes) = answer.result,
      let applied = try? ApplyModuleResponse(decoding: bytes)
    else { return answer }
    var module = applied.module ?? Module()
    module.changes = applied.changes
    return NodeAnswer(.success(module.encoded()), at: answer.position)
  }
}

extension Checks {
  /// Finds every problem in a manifest that is JSON or YAML.
  fileprivate func validate(_ request: ValidateManifestRequest) -> ValidateManifestResponse {
    if ManifestCheck.sizeRefusal(request.manifest) != nil { return problems(of: request.manifest) }
    do {
      let source = try ManifestSource(request: request.manifest, name: request.name)
      var response = problems(of: source.json)
      response.problems = response.problems.map(source.locating)
      return response
    } catch {
      let problem = ValidateManifestResponse.Problem(
        line: UInt32(clamping: error.position.line),
        column: UInt32(clamping: error.position.column),
        reason: Reason.jsonSyntax.rawValue, message: error.sentence)
      return ValidateManifestResponse(problems: [problem])
    }
  }

  /// Checks what apply does not: that the manifest is valid JSON and that its schedules can be
  /// parsed. Apply checks its structure.
  func manifest(_ bytes: Bytes) throws(Failure) {
    if let refusal = ManifestCheck.sizeRefusal(bytes) { throw refusal.clientFailure }
    let manifest: JSON
    do {
      manifest = try JSON(parsing: bytes)
    } catch {
      throw Failure.field("manifest", .jsonSyntax, Checks.sentence(error, in: bytes))
    }
    if let index = Checks.pointersToNUL(in: manifest, maximum: 1).first {
      throw Failure.field("manifest\(index)", .fieldInvalid, Checks.nulMessage)
    }
    if case .object = manifest, manifest["name"] == nil {
      throw Failure.field("manifest/name", .nameInvalid, Checks.missingName)
    }
    for list in ["/capabilities/events/listeners", "/capabilities/jobs/handlers"] {
      guard case .array(let jobs)? = manifest.value(at: list) else { continue }
      for index in jobs.indices.prefix(ManifestCheck.maxItems) {
        let pointer = "\(list)/\(index)/filter"
        if let failure = Checks.filterFailure(at: pointer, in: manifest) { throw failure }
      }
    }
    if let first = Checks.maskingFailures(in: manifest, prefix: "manifest").first { throw first }
    guard let list = manifest["capabilities"]?["jobs"]?["handlers"],
      case .array(let handlers) = list
    else { return }
    for (index, handler) in handlers.enumerated() {
      let failures = timingFailures(of: handler) { pointer in
        pointer.reduce("manifest.capabilities.jobs.handlers[\(index)]") {
          Int($1) == nil ? "\($0).\($1)" : "\($0)[\($1)]"
        }
      }
      if let first = failures.first { throw first.failure }
    }
  }

  static let missingName =
    "the module has no name: add \"name\" to the manifest, or set 'name' in the request"
  static let nulMessage = "text must not contain a NUL character"

  /// Returns JSON pointers to the strings that contain a NUL character. A manifest's strings become
  /// fields of messages, and a message with a NUL character could never be read again. A handler's
  /// config and schema remain JSON, which allows NUL.
  static func pointersToNUL(in json: JSON, maximum: Int) -> [String] {
    // The path is joined only for a match, since a key may be long and have many values below it.
    var path: [String] = [""]
    var found: [String] = []
    func visit(_ json: JSON, under key: String) {
      path.append(key)
      visit(json)
      path.removeLast()
    }
    func report() { if found.count < maximum { found.append(path.joined(separator: "/")) } }
    func visit(_ json: JSON) {
      switch json {
      case .string(let text): if text.containsNUL { report() }
      case .array(let elements):
        for (index, element) in elements.enumerated() { visit(element, under: "\(index)") }
      case .object(let members):
        for member in members
        where !["config", "payloadSchema", "payload"].contains(member.key)
          || path.last == "labels"
        {
          if member.key.containsNUL { report() } else { visit(member.value, under: member.key) }
        }
      case .null, .bool, .number: break
      }
    }
    visit(json)
    return found
  }
}
