import Messages
import Units

/// The lines above every page: who leads, and whatever stops all work.
enum StatusStrip {
  static func html(_ status: ClusterStatus?, _ visit: RequestContext) -> HTML {
    guard let status else { return #"<div id="strip"></div>"# }
    var alarms = HTML(status.freezes.map { freeze($0, visit) })
    if status.held {
      alarms += .callout(
        .warning,
        """
        <b>Held.</b> The cluster was restored from a backup and starts nothing until \
        <code>clusterctl release</code>.
        """)
    }
    if visit.node.isStale {
      alarms += .callout(
        .failed,
        """
        <b>This node reaches no majority.</b> Pages show what it knew last, and nothing can be \
        changed here. \(HTML.link("See who is up", .cluster))
        """)
    }
    // `live.js` offers these when this node is gone.
    let others = status.members.filter { $0.name != status.node && !$0.consoleUrl.isEmpty }
      .map { member -> HTML in
        #"<data value="\#(member.consoleUrl)" hidden>\#(member.name)</data>"#
      }
    let name: HTML = "this is \(status.node)"
    return """
      <div id="strip"><div class="health"><span>\(health(status))</span>\
      <span class="muted">\(name)</span></div>\(alarms)\(others)</div>
      """
  }

  static func health(_ status: ClusterStatus) -> HTML {
    let look: Badge.Look =
      status.leader.isEmpty ? .failed : status.votersUp < status.voters ? .warning : .done
    return .line(
      Badge.html(status.leader.isEmpty ? "no leader" : "\(status.leader) leads", look),
      "\(status.votersUp) of \(status.voters) up",
      status.tolerates == 0 ? "may lose none" : "may lose \(status.tolerates)")
  }

  private static func freeze(_ freeze: FreezeRecord, _ visit: RequestContext) -> HTML {
    let end: HTML = freeze.pause?.untilTime.map { " until \(HTML.time($0))" } ?? ""
    var pause = freeze.pause
    pause?.startTime = nil
    return .callout(
      .paused,
      "<b>\(FreezePages.verdict(freeze))\(end)</b> \(HTML.author(of: pause, bytes: 120))",
      actions: visit.overCluster.button("Unfreeze…", .freezes / freeze.id / "unfreeze"))
  }
}
