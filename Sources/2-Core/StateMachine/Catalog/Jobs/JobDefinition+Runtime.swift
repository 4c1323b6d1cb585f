public import Messages
import Units

extension JobDefinition {
  /// The runtime that a worker needs to call the handler, or nil if the handler is a program.
  ///
  /// It is stored, because only the bundle shows whether a `.ts` file is a script or a function.
  var runtime: HandlerRuntime? {
    guard HandlerFunction(named: handler) ?? HandlerFunction(defaultOf: handler) != nil else {
      return nil
    }
    return HandlerRuntime(rawValue: message.runtime)
  }

  /// The resource limits of an attempt, in the form that a lease carries.
  public var resourceLimits: ResourceLimits { Rendering.limits(limits) }

  /// Adds the job's process settings to a lease that was built locally rather than granted by a
  /// cluster.
  public func describeProcess(in lease: inout Lease) {
    lease.describeProcess(of: message)
    if let parameters { lease.launch.orEmpty.parameterSchema = parameters.source }
  }

  /// Like `describeProcess(in:)`, for a step with a command of its own.
  public func describeProcess(ofStep name: String, in lease: inout Lease) {
    lease.describeProcess(of: message.running(step: name))
    if let parameters { lease.launch.orEmpty.parameterSchema = parameters.source }
  }

  public var parameters: JobParameters? { message.parameters }

  /// The job's steps as they were written.
  public var definedSteps: [FlowStep] { message.steps }

  public var listenerPattern: String? { policy.listener?.value.pattern }

  /// Makes the job run the files in the module's bundle, or the worker's own files if `module` is
  /// nil.
  mutating func useFiles(of module: ModuleState?) {
    bundle = module?.bundle ?? .zero
    var function = HandlerFunction(named: handler)
    if function == nil, let scripts = module?.scripts,
      !scripts.contains(where: { $0.utf8.elementsEqual(handler.utf8) })
    {
      function = HandlerFunction(defaultOf: handler)
    }
    guard function?.runtime != runtime, var job = try? Job(decoding: resource[...]) else { return }
    job.runtime = function?.runtime.rawValue ?? ""
    resource = job.encoded()
  }
}

extension FlowStep {
  /// Returns the inputs that do not come from other steps, for a step that runs outside a cluster.
  public func inputValues(payload: [UInt8], parameters: JobParameters?, item: [UInt8]) -> [Label] {
    let values = parameters?.values(in: payload) ?? []
    let scope = ValueScope(payload: payload, parameters: values, members: [], item: item)
    return inputs.compactMap { input in
      ValueSource(parsing: input.value).flatMap(scope.value).map { Label(input.key, $0.plainText) }
    }
  }

  /// Whether the step's inputs take its item apart, so that the item is not its payload.
  public var readsItem: Bool { inputs.contains { ValueSource(parsing: $0.value)?.field == .item } }
}
