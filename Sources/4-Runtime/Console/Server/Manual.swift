import Files
import HTTPTypes
import HummingbirdCore
import Messages
import Synchronization
import Units

/// Serves the site that `tools/manual` builds under `/docs`. It says nothing about the cluster, so
/// it needs neither a session nor a leader.
final class Manual: Sendable {
  private static let policy = """
    default-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; \
    form-action 'none'; base-uri 'none'; frame-ancestors 'none'
    """

  /// The manual's page for each part of the console. The first path that matches counts.
  private static let pages: KeyValuePairs<String, String> = [
    "jobs/*/yaml": "docs/guides/job-files.md", "jobs/-/*/yaml": "docs/guides/job-files.md",
    "jobs/-/new-flow": "docs/guides/flows.md", "jobs/*/run": "docs/guides/parameters.md",
    "executions/*/approve": "docs/guides/approvals.md",
    "executions/*/abandon": "docs/operate/lost-hosts.md",
    "hosts/-/join": "docs/operate/workers.md", "cluster/access/grant": "docs/operate/roles.md",
    "jobs": "docs/guides/jobs.md", "executions": "docs/guides/executions.md",
    "operations": "docs/guides/executions.md", "schedules": "docs/guides/schedules.md",
    "calendars": "docs/guides/calendars.md", "events": "docs/guides/events.md",
    "event-types": "docs/guides/event-types.md", "consumers": "docs/guides/consumers.md",
    "incidents": "docs/guides/incidents.md", "silences": "docs/guides/incidents.md",
    "notices/channels": "docs/guides/channels.md", "notices": "docs/guides/notifications.md",
    "queues": "docs/guides/concurrency.md", "pools": "docs/guides/concurrency.md",
    "holds": "docs/guides/concurrency.md", "freezes": "docs/operate/maintenance.md",
    "workers": "docs/operate/workers.md", "hosts/-/add": "docs/guides/ssh-hosts.md",
    "hosts/*/assign": "docs/operate/teams.md",
    "hosts/*/drain": "docs/operate/host-maintenance.md", "hosts": "docs/guides/hosts.md",
    "modules": "docs/guides/modules.md", "cluster/confirm-time": "docs/operate/clocks.md",
    "cluster/settings": "docs/reference/limits.md", "cluster/secrets": "docs/guides/secrets.md",
    "cluster/access/issuers": "docs/operate/single-sign-on.md",
    "cluster/access": "docs/operate/access.md", "cluster/audit": "docs/operate/audit.md",
    "cluster": "docs/operate/nodes.md", "teams": "docs/operate/teams.md",
    "logs": "docs/guides/executions.md",
  ]

  private let directory: String
  /// The files that have been requested, so the size of the site is its limit.
  private let bodies = Mutex<[String: Body]>([:])

  init(directory: String) { self.directory = directory }

  /// Returns the page of the manual that explains a page of the console.
  static func page(about link: Link) -> Link {
    let match = pages.first { path, _ in
      link.segments.starts(with: path.split(separator: "/")) { $1 == "*" || $0 == $1 }
    }
    let source = match?.value ?? "docs/guides/console.md"
    return Link(segments: (source.dropLast(2) + "html").split(separator: "/").map { String($0) })
  }

  /// Returns nil if the URL is not within the manual.
  func response(to link: Link, _ headers: HTTPFields) throws(Failure) -> Response? {
    guard link.segments.first == "docs" else { return nil }
    let names = link.segments.dropFirst()
    guard let name = names.last else { return .redirect(to: link / "index.html") }
    guard let type = Assets.types[name.split(separator: ".").last],
      names.allSatisfy({ !$0.hasPrefix(".") && $0.allSatisfy(\.isSafeInName) }),
      let body = body(at: names.joined(separator: "/"))
    else {
      throw Failure(
        .notFound, .notFound,
        Files.exists(directory)
          ? "the manual has no such page"
          : "this node has no manual: install Carillon's package, or run tools/quickstart again")
    }
    var response = body.response(type: type, to: headers)
    response.headers[.contentSecurityPolicy] = Manual.policy
    response.headers[.cacheControl] = "max-age=600"
    return response
  }

  private func body(at path: String) -> Body? {
    if let known = bodies.withLock({ $0[path] }) { return known }
    let body = Files.readRegular("\(directory)/\(path)", limit: 16 << 20).map { Body($0) }
    bodies.withLock { $0[path] = body }
    return body
  }
}
