import Messages
import Units

extension Field {
  /// The checkbox of the forms that pause, disable or freeze something.
  static let permanent = Field(
    "permanent", "Permanent", .checkbox,
    hint: "A permanent stop has no end time, and is never reported as forgotten.")
}

extension FormValues {
  var isPermanent: Bool { flag(Field.permanent.name) }

  /// Returns the end of a stop. A permanent stop ignores the time, which the form fills in by itself.
  func stopEnd() throws(Failure) -> Instant? { isPermanent ? nil : try moment("until_time") }
}

extension CLICommand {
  /// Adds the options of a command that pauses or disables something.
  func stopOptions(_ values: FormValues) -> CLICommand {
    option("note", values["note"]).option("until", (try? values.stopEnd())?.stamp ?? "")
      .flag("permanent", if: values.isPermanent)
  }
}

extension RequestContext {
  /// Returns the button that declares a stop without an end permanent, by repeating it with its note.
  func permanenceButton(_ stop: Pause?, form: Link) -> HTML {
    guard let stop, !stop.permanent, stop.untilTime == nil else { return "" }
    return button(
      "Make permanent…", form.with(Field.permanent.name, "true").with("note", stop.note))
  }
}
