public import Messages
import Units

extension JobDefinition {
  /// What a worker needs to call the handler; nil if the handler is a program.
  ///
  /// It is stored, because only the bundle tells a `.ts` script from a function.
  var runtime: HandlerRuntime? {
    guard HandlerFunction(named: handler) ?? HandlerFunction(defaultOf: handler) != nil else {
      return nil
    }
    return HandlerRuntime(rawValue: message.runtime)
  }

  /// The limits of an attempt, as a lease has them.
  public var resourceLimits: ResourceLimits { Rendering.limits(limits) }

  /// Gives a lease that no cluster has granted what the job says about its process.
  public func describeProcess(in lease: inout Lease) { lease.describeProcess(of: message) }

  /// Makes the job run the files of a module, or those of the worker.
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
