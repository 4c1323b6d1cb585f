internal import Definitions
internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// Submits the commands that apply modules. The state machine cannot read a bundle, so this type
/// adds the facts about the bundle's files to the command, and warnings about them to the response.
struct ModuleDeploys {
  let context: ServiceContext
  let inspector: BundleInspector

  private static let maxWarnings = 100

  /// Everything that can be derived from a request without the state, and so on another thread.
  private struct Prepared: Sendable {
    let request: ApplyModuleRequest
    let manifest: ParsedManifest
    let json: JSON
    let jobs: [Job]
    let needsStoredJobs: Bool
    var warnings: [Warning]
    var isRollback = false

    init(_ body: Bytes, at version: UInt32) {
      request = (try? ApplyModuleRequest(decoding: body)) ?? ApplyModuleRequest()
      manifest = ParsedManifest(request.manifest, at: version)
      json = (try? JSON(parsing: request.manifest)) ?? .null
      jobs = manifest.jobs
      needsStoredJobs = jobs.contains {
        !$0.fieldsWithoutEffect.isEmpty || UnusableValues.mayApply(to: $0)
      }
      warnings = ModuleDeploys.ignoredKeyWarnings(about: jobs, in: json)
    }
  }

  /// - Parameter isRollback: whether the cluster has accepted the manifest before, so that its jobs may
  ///   have fields without effect.
  func submit(
    _ command: Command, isRollback: Bool = false, for call: NodeCall,
    completion: @escaping NodeCompletion
  ) {
    let version = context.node.machineVersion
    context.checkOffLoop(bytes: command.body.count, refused: { completion(.failure($0)) }) {
      (prepared: Prepared) in
      if let failure = prepared.manifest.refusal?.clientFailure
        ?? (isRollback ? nil : ignoredField(in: prepared))
      {
        return context.submit(command, after: { $0(failure) }, for: call, completion: completion)
      }
      context.definitionWarnings(about: prepared.jobs, for: call) { found in
        var prepared = prepared
        prepared.isRollback = isRollback
        for (job, warnings) in zip(prepared.jobs, found) {
          prepared.warnings += warnings.map {
            $0.prefixed(with: job.name.isEmpty ? job.handler : job.name)
          }
        }
        submit(command, prepared, call, completion)
      }
    } work: {
      Prepared(command.body, at: version)
    }
  }

  private func ignoredField(in prepared: Prepared) -> Failure? {
    for (index, (job, item)) in zip(prepared.jobs, Self.items(of: prepared.json)).enumerated()
    where job.isolation != .sandbox && item["resources"]?["network"] == .bool(false) {
      var field = FieldWithoutEffect.deniedNetwork
      field.path = "manifest" + IgnoredFields.pointer(to: field, ofJob: index, in: prepared.json)
      return IgnoredFields.failure(field)
    }
    guard prepared.needsStoredJobs else { return nil }
    context.node.cache(prepared.manifest)
    return context.node.readMachine {
      IgnoredFields.failure(of: prepared.request, prepared.json, jobs: prepared.jobs, in: $0)
        ?? UnusableValues.failure(of: prepared.request, prepared.json, jobs: prepared.jobs, in: $0)
    }
  }

  private func submit(
    _ command: Command, _ prepared: Prepared, _ call: NodeCall,
    _ completion: @escaping NodeCompletion
  ) {
    let (node, request) = (context.node, prepared.request)
    node.cache(prepared.manifest)
    let idle = prepared.warnings + node.warnings(aboutSecretsIn: prepared.json)
    guard let hash = ContentHash(text: request.bundle) else {
      return submit(command, warnings: idle, call, completion)
    }
    inspector.inspect(hash, for: call) { result in
      // Other deploys may have displaced the manifest in the meantime.
      node.cache(prepared.manifest)
      do throws(Failure) {
        guard let contents = try result.get() else {
          return submit(command, warnings: idle, call, completion)
        }
        let handlers = handlers(of: request)
        if !prepared.isRollback,
          let script = handlers.declared.map(\.handler).first(
            where: contents.windowsScripts.contains)
        {
          let why =
            "\(script) has Windows line ends, which the shell would misread: convert them to LF"
          let failure = Failure.field("bundle", .fieldInvalid, why)
          return context.submit(command, after: { $0(failure) }, for: call, completion: completion)
        }
        var request = request
        request.functions = contents.functions
        var seen: Set<Warning> = []
        let warnings = (handlers.declared + handlers.attached)
          .compactMap { contents.warning(job: $0.job, handler: $0.handler) }
          .filter { seen.insert($0).inserted }
        submit(
          Command(command.header, body: request.encoded()), warnings: idle + warnings, call,
          completion)
      } catch {
        completion(.failure(error, at: node.appliedPosition))
      }
    }
  }

  private func submit(
    _ command: Command, warnings: [Warning], _ call: NodeCall,
    _ completion: @escaping NodeCompletion
  ) {
    context.submit(command, after: context.stateCheck(of: command), for: call) { answer in
      guard !warnings.isEmpty, case .success(let bytes) = answer.result,
        var response = try? ApplyModuleResponse(decoding: bytes)
      else { return completion(answer) }
      let more = warnings.count - ModuleDeploys.maxWarnings
      response.codedWarnings += warnings.prefix(ModuleDeploys.maxWarnings)
      if more > 0 {
        response.codedWarnings.append(
          Warning(.moreWarnings, message: "and \(more) more \(more == 1 ? "warning" : "warnings")"))
      }
      completion(NodeAnswer(.success(response.encoded()), at: answer.position))
    }
  }

  /// Also reads the manifest's JSON, because a job cannot distinguish a default from an absent key.
  static func ignoredKeyWarnings(about jobs: [Job], in manifest: JSON) -> [Warning] {
    zip(jobs, items(of: manifest)).flatMap { job, item in
      let stated = ["retries": "retry.retries", "timeout": "timeouts.attempt"].filter {
        item[$0.key] != nil
      }
      let warnings = job.withoutShownDefaults(except: Array(stated.values)).launchWarnings
      return (job.ignoredFieldWarnings() + warnings)
        .map { $0.prefixed(with: job.name.isEmpty ? job.handler : job.name) }
    }
  }

  /// Returns the manifest's jobs, followed by its listeners.
  private static func items(of manifest: JSON) -> [JSON] {
    let parts = manifest["capabilities"]
    var items: [JSON] = []
    for case .array(let list)? in [parts?["jobs"]?["handlers"], parts?["events"]?["listeners"]] {
      items += list
    }
    return items
  }

  private typealias Handlers = [(job: String, handler: String)]

  /// Returns the handlers that the manifest declares, and those of the jobs attached to its module.
  private func handlers(of request: ApplyModuleRequest) -> (declared: Handlers, attached: Handlers)
  {
    guard let check = context.node.readMachine({ $0.handlers(declaredBy: request) }) else {
      return ([], [])
    }
    let attached = context.node.readMachine { $0.attachedHandlers(ofModule: check.module) }
    return (check.handlers, attached ?? [])
  }
}
