import Gateway
import Synchronization
import Units

/// A URL within the console. It cannot point to another site or scheme.
struct Link: Hashable, Sendable {
  /// The prefix of every URL. A process has one console, which sets the prefix before it starts
  /// serving.
  static var base: BasePath {
    get { sharedBase.withLock { $0 } }
    set { sharedBase.withLock { $0 = newValue } }
  }
  private static let sharedBase = Mutex(BasePath.root)

  private(set) var segments: [String]
  private(set) var query = Parameters()

  init(_ segments: String...) { self.init(segments: segments) }

  init(segments: [String], query: Parameters = Parameters()) {
    self.segments = segments.filter { !$0.isEmpty }
    self.query = query
  }

  /// Reads the path and query of a request.
  init(target text: String) throws {
    let target = try RequestTarget(Link.base.removed(from: text) ?? text)
    self.init(segments: try target.segments(), query: try Parameters(target.parameters))
  }

  var text: String {
    let path = "/" + segments.map { PercentCoding.encode($0.utf8) }.joined(separator: "/")
    return Link.base.text + (query.isEmpty ? path : path + "?" + query.encoded)
  }

  var withoutQuery: Link { Link(segments: segments) }

  static func / (link: Link, segment: String) -> Link { Link(segments: link.segments + [segment]) }

  /// Sets a query parameter. An empty value removes it.
  func with(_ name: String, _ value: String) -> Link {
    var link = self
    link.query.set(name, value.isEmpty ? nil : value)
    return link
  }
}

extension Link {
  static let overview = Link()
  static let executions = Link("executions")
  static let deadLetters = executions(where: "dead_letter = true")
  static let jobs = Link("jobs")
  static let schedules = Link("schedules")
  static let forecast = Link("schedules", "-", "coming")
  static let events = Link("events")
  static let delayedEvents = events.with("delayed", "true")
  static let replay = Link("events", "-", "replay")
  static let eventTypes = Link("event-types")
  static let consumers = Link("consumers")
  static let notifications = Link("notices")
  static let noticeSettings = Link("notices", "-", "settings")
  static let noticeChannels = Link("notices", "channels")
  static let queues = Link("queues")
  static let calendars = Link("calendars")
  static let pools = Link("pools")
  static let holds = Link("holds")
  static let workers = Link("workers")
  static let modules = Link("modules")
  static let operations = Link("operations")
  static let freezes = Link("freezes")
  static let teams = Link("teams")
  static let cluster = Link("cluster")
  static let access = Link("cluster", "access")
  static let audit = Link("cluster", "audit")
  static let secrets = Link("cluster", "secrets")
  static let signIn = Link("sign-in")

  static func execution(_ id: String) -> Link { executions / id }
  static func job(_ name: String) -> Link { jobs / name }
  static func schedule(_ job: String, _ name: String) -> Link { schedules / job / name }
  static func event(_ id: String) -> Link { events / id }
  static func consumer(_ name: String) -> Link { consumers / name }
  static func queue(_ name: String) -> Link { queues / name }
  static func module(_ name: String) -> Link { modules / name }
  static func operation(_ id: String) -> Link { operations / id }

  static func executions(where terms: String...) -> Link {
    Link("executions").with("filter", FilterText.all(terms))
  }
}
