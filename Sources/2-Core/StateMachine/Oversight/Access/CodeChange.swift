import Definitions
import Messages
import Units

/// A change to a job that may affect what runs. `needsModuleRights` is generated from the option
/// `changes_code` of the job's fields, and uses one property of this type for each `custom` field.
struct CodeChange {
  let old: Job
  let new: Job
  /// Whether the machine version treats the definitions of parameters as code.
  let protectsParameters: Bool

  /// The schema decides which variables callers can set, and to which values. Reformatting it is not a
  /// change.
  var affectsPayloadSchema: Bool {
    guard protectsParameters, new.payloadSchema != old.payloadSchema,
      new.parameters != nil || old.parameters != nil
    else { return false }
    let texts = [new, old].map { (try? JSON(parsing: $0.payloadSchema))?.encoded ?? "" }
    return !texts[0].utf8.elementsEqual(texts[1].utf8)
  }

  /// Whether the change gives a module's code another configuration, or runs it on other hosts.
  var affectsUseOfModule: Bool {
    let configs = [new, old].map { job in
      (try? JSON(parsing: job.config)).map { Bytes($0.encoded.utf8) } ?? job.config
    }
    return configs[0] != configs[1] || new.target.orEmpty != old.target.orEmpty
  }

  /// A listener receives the payloads of events, so only those who may deploy one can select its events.
  var affectsEvent: Bool { !new.event.isEmpty && new.event != old.event }

  var affectsFilter: Bool { !new.event.isEmpty && !new.filter.utf8.elementsEqual(old.filter.utf8) }

  var affectsIsolation: Bool { old.isolation == .sandbox && new.isolation != .sandbox }

  var affectsResourcesNetwork: Bool {
    old.isolation == .sandbox && new.resources.orEmpty.network && !old.resources.orEmpty.network
  }

  var affectsMaskingDefaults: Bool {
    if new.masking?.defaults == false { return old.masking?.defaults != false }
    // The cluster's settings may have turned the default patterns off.
    return new.masking?.defaults == nil && old.masking?.defaults == true
  }

  var affectsMaskingRules: Bool {
    !old.masking.orEmpty.rules.allSatisfy { rule in
      new.masking.orEmpty.rules.contains { $0.utf8.elementsEqual(rule.utf8) }
    }
  }
}
