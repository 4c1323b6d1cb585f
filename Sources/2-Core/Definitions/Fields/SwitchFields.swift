import Messages
import Units

/// A job's optional Boolean fields, and its `edition`. Responses list changed fields in this order.
extension FieldTable<Job> {
  static let switches: [JobField] =
    [
      edition,
      row("stop_on_error", \.stopOnError, "stopOnError", .optional(.flag)),
      row("may_move", \.mayMove, "mayMove", .optional(.flag)),
    ] + removedFlowKeys + [
      row("ssh_hosts", \.sshHosts, "sshHosts", .optional(.flag)),
      row("await_work", \.awaitWork, "awaitWork", .optional(.flag)),
    ] + otherRemovedKeys

  private static var edition: JobField {
    var field = row("edition", \.edition, "edition", .optional(.edition))
    field.check = { job, path throws(Refusal) in
      if let number = job.edition, number != 0, number != Edition.only {
        throw .badLaunch(path, rule: .unknownEdition, text: String(number))
      }
      guard job.hasEdition, let index = job.steps.firstIndex(where: \.lacksUndoes) else { return }
      let key = FlowCheck.field(path.dropLast("edition".count) + "steps", index, "undoes")
      throw .badLaunch(key, rule: .cleanupWithoutUndoes, text: job.steps[index].name)
    }
    return field
  }
}

extension ManifestValue<UInt32> {
  static var edition: Self {
    Self(kind: .choice([String(Edition.only)])) { object, key throws(Refusal) in
      guard let text = try object.word(key) else { return nil }
      let number = text == "none" ? 0 : UInt32(text)
      guard number == Edition.only || number == 0 && !object.version.follows(.oneSetOfDefaults)
      else {
        throw .badLaunch(object.field(key), rule: .unknownEdition, text: text.prefix(bytes: 40))
      }
      return number
    }
  }
}
