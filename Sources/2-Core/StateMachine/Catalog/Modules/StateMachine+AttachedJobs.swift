import Definitions
import Messages
public import Units

/// Manages attached jobs. A job that a request creates with a `module` is attached to that module.
/// It runs the module's newest files, is out of service while the module is disabled, and is
/// deleted with it.
///
/// A job from converted data may only name its module. It is attached when the module next changes.
extension StateMachine {
  /// The maximum number of attached jobs that one response lists.
  static let maxListedAttachedJobs = 1_000

  /// Attaches a job to the module that its definition names, or detaches it.
  mutating func attachToModule(_ slot: Int32, _ output: inout ApplyOutput) {
    guard version.follows(settled: .attachedJobs), mayBeAttached(slot) else { return }
    let name = jobs[version: jobs[job: slot].current].definition.module
    attach(slot, to: modules.index(ofName: name).map { modules.modules[$0] }, &output)
  }

  /// Updates the attached jobs to match their module, which must already be stored. They publish no
  /// events, because the module's own event covers all of them, however many there are.
  mutating func updateAttachedJobs(of module: ModuleState, _ output: inout ApplyOutput) {
    var replaced: [ContentHash] = []
    for slot in attachedJobs(of: module.name) {
      attach(slot, to: module, &output)
      var definition = jobs[version: jobs[job: slot].current].definition
      if definition.bundle != module.bundle, !replaced.contains(definition.bundle) {
        replaced.append(definition.bundle)
      }
      definition.useFiles(of: module)
      update(slot, to: definition, principal: "", event: nil, &output)
    }
    for bundle in replaced { dropBundle(bundle, &output) }
  }

  /// Returns the changes that `updateAttachedJobs` would make.
  func changesOfAttachedJobs(of module: ModuleState) -> [ApplyModuleResponse.Change] {
    var changes: [ApplyModuleResponse.Change] = []
    for slot in attachedJobs(of: module.name)
    where changes.count < StateMachine.maxListedAttachedJobs {
      let job = jobs[job: slot]
      var change = ApplyModuleResponse.Change(kind: "job", name: job.name)
      if jobs[version: job.current].definition.bundle != module.bundle {
        (change.change, change.changedFields) = ("updated", ["bundle"])
      }
      if module.isEnabled, job.deletion == .moduleDisabled {
        (change.change, change.disabled) = ("enabled", job.disableRecord?.message)
      } else if !module.isEnabled, job.deletion == .none {
        change.change = "disabled"
        let runs = runCounts(of: slot)
        (change.waiting, change.running) = (runs.waiting, runs.running)
      }
      if !change.change.isEmpty { changes.append(change) }
    }
    return changes
  }

  /// Returns the names and handlers of a module's attached jobs, so that a deploy can warn about
  /// missing files.
  public func attachedHandlers(ofModule name: String) -> [(job: String, handler: String)] {
    attachedJobs(of: name).map {
      (jobs[job: $0].name, jobs[version: jobs[job: $0].current].definition.handler)
    }
  }

  /// Returns the bundle that a module's jobs run, or nil if the module does not exist or has no
  /// files.
  public func bundle(ofModule text: String) -> ContentHash? {
    let bundle = modules.index(nameOrID: text).map { modules.modules[$0].bundle }
    return bundle == .zero ? nil : bundle
  }

  /// Returns the jobs that are attached to a module. O(jobs), like every change to a module.
  func attachedJobs(of module: String) -> [Int32] {
    guard version.follows(settled: .attachedJobs) else { return [] }
    return jobs.order.filter {
      mayBeAttached($0) && jobs[version: jobs[job: $0].current].definition.module == module
    }
  }

  private func mayBeAttached(_ slot: Int32) -> Bool {
    (jobs[job: slot].module == .none || jobs[job: slot].isAttached) && jobs[job: slot].isEditable
  }

  private mutating func attach(_ slot: Int32, to module: ModuleState?, _ output: inout ApplyOutput)
  {
    if jobs[job: slot].module != module?.id ?? .none {
      jobs[job: slot].module = module?.id ?? .none
      jobs[job: slot].isAttached = module != nil
      put(job: slot, &output)
    }
    let isInService = module?.isEnabled ?? true
    if isInService, jobs[job: slot].deletion == .moduleDisabled {
      resumeJob(slot, &output)
    } else if !isInService, jobs[job: slot].deletion == .none {
      suspendJob(slot, .moduleDisabled, &output)
    }
  }
}
