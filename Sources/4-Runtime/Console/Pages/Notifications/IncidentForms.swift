import Messages
import Units

/// Acknowledges incidents, and creates and ends silences.
enum IncidentForms {
  private static let note = Field("note", "Note", hint: "Tell others what is being done.")

  static func acknowledge(_ context: RequestContext) async throws -> Form {
    let (id, isUndo) = (context.input["incident"], context.input["undo"] == "true")
    let verb = isUndo ? "Resume reminders" : "Acknowledge"
    let job = id.hasPrefix("job/") ? String(id.dropFirst(4)) : ""
    let list: ListIncidentsResponse = try await context.read(
      Methods.NoticeService.listIncidents, ListIncidentsRequest(pageSize: 1_000, job: job))
    let incident = list.incidents.first { $0.id == id } ?? Incident()
    let problem = incident.summary
    let seen = Field.hidden("_problem", FormValues.fingerprint("\(problem) \(incident.jobs)"))
    // Only the first submission is checked, because a job's error may change all the time.
    let fields = isUndo ? [] : context.purpose == .view ? [note, seen] : [note]
    var form = Form(
      "\(verb)\(isUndo ? " of" : "") incident \(id)", fields, context, back: .incidents)
    form.about =
      isUndo
      ? "The acknowledgement is withdrawn, and all recipients are reminded of the incident again."
      : "Reminders stop for all recipients. A new cause and the incident's end are still announced."
    let jobs = IncidentPages.affectedJobs(of: incident)
    form.preview = .facts([("Problem", .line(IncidentPages.summary(of: incident), jobs))])
    form.command = CLICommand("incident acknowledge", id).option("note", form["note"])
      .flag("undo", if: isUndo)
    return form.submits(verb, done: isUndo ? "Reminders resumed." : "Incident acknowledged.") {
      values in
      if !problem.isEmpty, let shown = context.input.value(seen.name), shown != seen.initial {
        let text = "The problem has changed. Submit again to acknowledge it: \(problem)"
        throw Failure(.failedPrecondition, .fieldInvalid, text)
      }
      try await context.perform(
        Methods.NoticeService.acknowledgeIncident,
        AcknowledgeIncidentRequest(incident: id, note: values.text("note"), undo: isUndo))
    }
  }

  static func silence(_ context: RequestContext) async throws -> Form {
    let fields = [
      Field("job", "Job", hint: "Enter either a job or a host."),
      Field("host", "Host", hint: "Also silences the problems that jobs have on this host."),
      Field("until_time", "Until", .moment).suggesting("morning").required, note,
    ]
    var form = Form("Silence a job or host", fields, context, back: .silences)
    form.about = """
      Jobs keep running, but no alerts are sent. Problems that remain when the silence ends are \
      reported then. This replaces any earlier silence of the job or host.
      """
    form.command = CLICommand("silence create").option("job", form.values.text("job"))
      .option("host", form.values.text("host")).option("until", form.values.stamp("until_time"))
      .option("note", form["note"])
    return form.submits("Silence", done: "Alerts are silenced.") { values in
      let silence = Silence(
        job: values.text("job"), host: values.text("host"),
        untilTime: try values.moment("until_time"), note: values.text("note"))
      try await context.perform(
        Methods.NoticeService.createSilence, CreateSilenceRequest(silence: silence))
    }
  }

  static func endSilence(_ context: RequestContext) async throws -> Form {
    var form = Form("End silence", [], context, back: .silences)
    form.about = "Alerts are sent again, including those about the problems that remain."
    form.command = CLICommand("silence end", context.name)
    return form.submits("End silence", done: "The silence has ended.") { _ in
      try await context.perform(
        Methods.NoticeService.deleteSilence, DeleteSilenceRequest(silence: context.name))
    }
  }
}
