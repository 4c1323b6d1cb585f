import Messages
import Units

/// The forms that drain and resume a host, and the preview of a maintenance.
enum HostMaintenancePages {
  static func buttons(_ host: Host, _ context: RequestContext) -> HTML {
    let (link, context) = (Link.host(host.name), context.overCluster)
    guard host.maintenance != nil else { return context.button("Drain host…", link / "drain") }
    return context.formButton("Resume host…", link / "resume", isMain: true)
      + context.button("Change end…", link / "drain")
  }

  static func badge(_ host: Host) -> HTML {
    guard let pause = host.maintenance else { return "" }
    let end: HTML = pause.untilTime.map { " until \(HTML.time($0))" } ?? ""
    let badge = Badge.html(host.drained ? "DRAINED" : "DRAINING", .warning)
    return " \(badge)\(end) \(HTML.author(of: pause, bytes: 200))"
  }

  static func drain(_ context: RequestContext) async throws -> Form {
    let fields: [Field] = [
      .note,
      Field(
        "duration", "Duration", .text, "1h",
        hint: "Counted from now. Without an end, the host's alerts are not silenced."), .permanent,
      Field(
        "hold_steps", "Do not let flows finish", .checkbox,
        hint: "Their next steps move to another host, or wait."),
    ]
    var form = Form("Drain host \(context.name)", fields, context, back: .host(context.name))
    form.about = """
      The host finishes its work in progress, and gets no new work until the maintenance ends, even \
      after a reboot. It is safe to stop once it is shown as Drained.
      """
    form.command = CLICommand("host drain", context.name).stopOptions(form.values)
      .option("for", form.values.isPermanent ? "" : form.values.text("duration"))
      .flag("hold-steps", if: form.values.flag("hold_steps"))
    try await form.tryOut(context) { try await preview(for: $0.duration("duration"), context) }
    return form.submits("Drain", done: "Host \(context.name) is in maintenance.") { values in
      let duration = values.isPermanent ? nil : try values.duration("duration")
      try await context.perform(
        Methods.HostService.drainHost,
        DrainHostRequest(
          host: context.name, note: values.text("note"),
          untilTime: duration.map { context.now + $0 },
          permanent: values.isPermanent, holdSteps: values.flag("hold_steps")))
    }
  }

  static func resume(_ context: RequestContext) async throws -> Form {
    var form = Form("Resume host \(context.name)", [], context, back: .host(context.name))
    form.about = "The host gets work again, including the runs that have waited for it."
    form.command = CLICommand("host resume", context.name)
    try await form.plan([.offered, .scheduled("can use this host")], by: "host", context)
    return form.submits("Resume", done: "Resumed host \(context.name).") { _ in
      try await context.perform(
        Methods.HostService.resumeHost, ResumeHostRequest(host: context.name))
    }
  }

  static func preview(for duration: TimeSpan?, _ context: RequestContext) async throws -> HTML {
    let found: PreviewDrainResponse? = try await context.readIfServed(
      Methods.HostService.previewDrain, PreviewDrainRequest(host: context.name, duration: duration))
    guard let found, let work = found.host?.work else { return "" }
    var table = Table("disturbed", ["Job", "Start", "Usual end", .init("Details", .wide)])
    for one in work {
      let details = HTML.line(.execution(one.execution), .text(one.obstacle))
      table.add(
        one.execution,
        [.link(one.job, .job(one.job)), .time(one.startTime), .time(one.usualEndTime), details])
    }
    for run in found.runs {
      let end = HTML.time(run.usualDuration.map { run.due + $0 })
      if run.schedule.isEmpty {
        table.add(run.note, [.link(run.job, .job(run.job)), .time(run.due), end, .text(run.note)])
      } else {
        table.add("\(run.schedule) \(run.due.stamp)", [run.link, .time(run.due), end, "Scheduled"])
      }
    }
    let quiet: HTML =
      found.quietTime.map {
        "The next such period that disturbs nothing begins at \(HTML.time($0))"
          + (work.isEmpty ? "." : ", if the work in progress has ended by then.")
      } ?? "Every such period before \(HTML.time(found.searchEndTime)) disturbs a run."
    return """
      <p>A maintenance of \(HTML.duration(duration ?? .hours(1))) from now affects \
      \(found.runCount.of("run")) that no other host can serve. \(quiet)</p>\
      \(if: !table.isEmpty, table.html)
      """
  }
}
