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
    var warnings: [Warning]

    init(_ body: Bytes, at version: UInt32) {
      request = (try? ApplyModuleRequest(decoding: body)) ?? ApplyModuleRequest()
      manifest = ParsedManifest(request.manifest, at: version)
      json = (try? JSON(parsing: request.manifest)) ?? .null
      jobs = manifest.jobs
      warnings = ModuleDeploys.ignoredKeyWarnings(in: json)
    }
  }

  func submit(_ command: Command, for call: NodeCall, completion: @escaping NodeCompletion) {
    let version = context.node.machineVersion
    context.checkOffLoop(bytes: command.body.count, refused: { completion(.failure($0)) }) {
      prepared in
      context.definitionWarnings(about: prepared.jobs, for: call) { found in
        var prepared = prepared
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

  private func submit(
    _ command: Command, _ prepared: Prepared, _ call: NodeCall,
    _ completion: @escaping NodeCompletion
  ) {
    let (node, request) = (context.node, prepared.request)
    node.cache(prepared.manifest)
    let idle =
      prepared.warnings + node.warnings(aboutSecretsIn: prepared.json)
      + (node.readMachine { $0.notificationWarnings(about: request) } ?? [])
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
        var request = request
        if node.machineVersion.follows(.functionHandlers) {
          request.functions = contents.functions
        } else if !call.isAnswered(command.header.idempotency),
          let first = handlers.declared.first(where: { contents.isFunction($0.handler) })
        {
          throw ModuleDeploys.tooEarly(first.handler, node.machineVersion)
        }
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

  /// Reads the manifest's JSON, because a decoded message cannot distinguish `"network": false`
  /// from an absent key.
  static func ignoredKeyWarnings(in manifest: JSON) -> [Warning] {
    let capabilities = manifest["capabilities"]
    var warnings: [Warning] = []
    for case .array(let items)? in [
      capabilities?["jobs"]?["handlers"], capabilities?["events"]?["listeners"],
    ] {
      for item in items {
        var job = Job()
        (job.command, job.shell) = (item["command"]?.text ?? "", item["shell"]?.text ?? "")
        job.input = item["input"]?.text ?? ""
        if case .array(let paths)? = item["writablePaths"] {
          job.writablePaths = paths.compactMap(\.text)
        }
        (job.launcher, job.launcherOptions) = launcher(of: item)
        if item["isolation"]?.text?.lowercased() == "sandbox" { job.isolation = .sandbox }
        if case .array(let steps)? = item["steps"] {
          // The manifest is not validated yet, and ordering its steps takes more than linear time.
          job.steps = steps.prefix(StateMachine.maxSteps).map(step)
        }
        job.target = item["target"].flatMap(target)
        let name = (item["name"] ?? item["handler"])?.text ?? ""
        warnings += job.launchWarnings(deniesNetwork: item["resources"]?["network"] == .bool(false))
          .map { $0.prefixed(with: name) }
        guard job.onlyRunsJobs else { continue }
        warnings += Job.idleKeysBesideSteps.filter { item[$0] != nil }
          .map { Job.warning(besideSteps: $0).prefixed(with: name) }
      }
    }
    return warnings
  }

  /// Reads the values of a manifest's step that decide whether it can run.
  private static func step(_ json: JSON) -> FlowStep {
    var step = FlowStep(name: json["name"]?.text ?? "", command: json["command"]?.text ?? "")
    if case .array(let needs)? = json["needs"] { step.needs = needs.compactMap(\.text) }
    let kinds: [String: FlowStep.When] = ["failure": .failure, "always": .always]
    step.when = kinds[json["when"]?.text?.lowercased() ?? ""] ?? .unspecified
    step.forEach = json["forEach"]?.text ?? ""
    (step.launcher, step.launcherOptions) = launcher(of: json)
    return step
  }

  private static func launcher(of json: JSON) -> (name: String, options: [Label]) {
    let options = json["launcherOptions"]?.objectMembers ?? []
    return (json["launcher"]?.text ?? "", options.map { Label($0.key, "") })
  }

  /// Reads the values of a manifest's target that decide whether its waves have an effect.
  private static func target(_ json: JSON) -> Target? {
    guard json != .null else { return nil }
    func number(_ key: String) -> UInt32 { UInt32(clamping: json[key]?.integer ?? 0) }
    var target = Target(
      count: number("count"), wave: number("wave"), stopAfter: number("stopAfter"))
    let isSingle = json["mode"]?.text?.lowercased() == "one"
    target.mode = isSingle ? .one : target.count > 0 ? .count : .all
    target.wavePercent = json["wave"]?.text.flatMap(Target.percent(in:)) ?? number("wavePercent")
    target.canary = number("canary")
    target.wavePause =
      json["wavePause"]?.text.flatMap { TimeSpan(text: $0) }
      ?? json["wavePause"]?.integer.map { .milliseconds(Int64(UInt32(clamping: $0))) }
    return target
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

  private static func tooEarly(_ handler: String, _ version: UInt32) -> Failure {
    Failure(
      .unimplemented, .unimplemented,
      "handler '\(handler)' is a function, which "
        + VersionCheck.newer(VersionRule.functionHandlers.since.rawValue, version))
  }
}
