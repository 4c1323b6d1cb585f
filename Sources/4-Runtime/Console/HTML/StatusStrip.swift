import Messages
import Units

/// The status line at the top of every page: the cluster's health, and anything that stops all
/// work.
enum StatusStrip {
  static func html(_ status: ClusterStatus?, _ context: RequestContext) -> HTML {
    guard let status else { return #"<div id="strip"></div>"# }
    var alarms = HTML(status.freezes.map { freeze($0, context) })
    if status.held {
      alarms += .callout(
        .warning,
        """
        <b>The cluster is on hold.</b> It was restored from a backup, and no jobs start until \
        you run <code>clusterctl release</code>.
        """)
    }
    for warning in status.codedWarnings where shows(warning) {
      let title = warning.code == .noProgress ? "No progress" : "Impaired node"
      alarms += .callout(.failed, "<b>\(title):</b> \(warning.message).")
    }
    if context.node.isStale {
      let problem =
        status.votersUp > status.voters / 2
        ? "cannot catch up with a leader" : "cannot reach a quorum"
      alarms += .callout(
        .failed,
        """
        <b>This node \(problem).</b> Pages may be out of date, and you cannot make \
        changes here. \(HTML.link("View node status", .cluster))
        """)
    }
    // `live.js` links to these nodes if this node stops responding.
    let others = status.members.filter { $0.name != status.node && !$0.consoleUrl.isEmpty }
      .map { member -> HTML in
        #"<data value="\#(member.consoleUrl)" hidden>\#(member.name)</data>"#
      }
    let name: HTML = "Connected to \(status.node)"
    return """
      <div id="strip"><div class="health"><span>\(health(status))</span>\
      <span class="muted">\(name)</span></div>\(alarms)\(others)</div>
      """
  }

  /// Whether the strip shows this warning, so that pages need not repeat it.
  static func shows(_ warning: Warning) -> Bool {
    warning.code == .noProgress || warning.code == .memberImpaired
  }

  private static func health(_ status: ClusterStatus) -> HTML {
    let impaired = status.members.count { $0.voter && $0.up && $0.impairment != .unspecified }
    let look: Badge.Look =
      status.leader.isEmpty || status.stallDuration != nil
      ? .failed
      : status.votersUp < status.voters || impaired > 0
        ? .warning : status.tolerates == 0 ? .quiet : .done
    return .line(
      Badge.html(status.leader.isEmpty ? "No leader" : "Leader: \(status.leader)", look),
      "\(status.votersUp) of \(status.voters) up",
      impaired == 0 ? nil : Badge.html("\(impaired) impaired", .failed),
      status.tolerates == 0
        ? Badge.html("No redundancy", .warning) : "Tolerates \(status.tolerates.of("node failure"))"
    )
  }

  private static func freeze(_ freeze: FreezeRecord, _ context: RequestContext) -> HTML {
    let end: HTML = freeze.pause?.untilTime.map { " until \(HTML.time($0))" } ?? ""
    var pause = freeze.pause
    pause?.startTime = nil
    return .callout(
      .paused,
      "<b>\(FreezePages.verdict(freeze))\(end)</b> \(HTML.author(of: pause, bytes: 120))",
      actions: context.overCluster.button("Unfreeze…", .freezes / freeze.id / "unfreeze"))
  }
}
