import MessageSchema
import Messages
import Testing
import Units

@testable import Gateway

@Suite struct RouteTests {
  @Test func everyMethodOfTheAPIHasARouteAndNoOther() {
    for method in Methods.all {
      #expect(method.routes.isEmpty != method.path.hasPrefix("/carillon.v1."), "\(method.path)")
    }
  }

  /// The table refuses routes that collide, and a path made from a pattern leads to its own route.
  @Test func everyRouteIsFound() throws {
    let table = try RouteTable(in: .api)
    #expect(table.routes.count > 130)
    for route in table.routes {
      let path = route.pattern.replacing(/\{[^}]*\*\*\}/, with: "a/b").replacing(
        /\{[^}]*\}/, with: "a")
      let found = try #require(table.find(Bytes(path.utf8)[...]), "\(path)")
      #expect(found.resource.routes.contains { $0 === route }, "\(path)")
      #expect(found.values.count == route.variables.count)
      #expect(route.verb != .get || route.method.since == nil, "GET \(path) changes state")
    }
  }

  @Test(arguments: [
    ("/api/v1/jobs/{job}", "/api/v1/jobs/{job}"), ("/api/v1/jobs/{job}", "/api/v1/jobs/all"),
    ("/api/v1/jobs/{job=**}", "/api/v1/jobs/{job}/logs"),
    ("/api/v1/jobs/{job}:go", "/api/v1/jobs/{job=**}:go"),
    ("/api/v1/jobs/{job}", "/api/v1/queues/{nothing}"),
  ])
  func mistakeIsRefused(_ first: String, _ second: String) {
    let routes = [first, second].map { (HTTPRoute(.get, $0, body: ""), Methods.JobService.getJob) }
    #expect(throws: RouteTable.Mistake.self) { try RouteTable(routes, in: .api) }
  }

  @Test(arguments: [
    ("/api/v1/events/-/7", "GetEvent"), ("/api/v1/events/vm.created", "ListEvents"),
    ("/api/v1/events/-/7:trace", "TraceEvent"), ("/api/v1/schedules/a/b:pause", "PauseSchedule"),
    ("/api/v1/schedules/a%2Fb", "GetSchedule"), ("/api/v1/workers/host:7", "GetWorker"),
    ("/api/v1/jobs/", nil), ("/api/v1/jobs//execute", nil), ("/api/v2/jobs", nil), ("", nil),
    ("/api/v1/schedules/", nil),
  ])
  func pathLeadsToItsMethod(_ path: String, _ name: String?) throws {
    let found = try RouteTable(in: .api).find(Bytes(path.utf8)[...])
    #expect(found?.resource.routes.first.map { String($0.method.name) } == name)
  }

  @Test func documentHasEveryServedRouteAndNoDanglingReference() throws {
    let document = try JSON(parsing: OpenAPIDocument.json)
    let text = String(decoding: OpenAPIDocument.json, as: UTF8.self)
    let operations = text.matches(of: /"operationId":"(\w+)"/).map(\.1)
    guard case .array(let others)? = document["x-not-served"] else { throw CancellationError() }
    #expect(Set(operations).count + others.count == RouteTable.annotated.count)
    #expect(others.contains(.string("POST /api/v1/sessions:work")) && !operations.contains("Work"))
    for pointer in Set(text.matches(of: /"\$ref":"#([^"]+)"/).map(\.1)) {
      let target = document.value(at: String(pointer))
      #expect(target != nil && target != .null, "\(pointer)")
    }
    #expect(document.value(at: "/components/schemas/TokenInput/required/0")?.text == "principal")
    for name in ["Job", "JobInput"] {
      let fields = document.value(at: "/components/schemas/\(name)/properties")
      #expect(fields?["stopOnError"] != nil && fields?["inheritValues"] == nil)
    }
    #expect(document.value(at: "/components/schemas/Job.CleanupScope") == nil)
  }

  @Test func dateHasTheFormOfHTTP() {
    #expect(DateHeader.text(Instant(seconds: 1_798_761_605)) == "Fri, 01 Jan 2027 00:00:05 GMT")
  }

  @Test func linkKeepsTheQueryAndEscapesIt() throws {
    let target = try RequestTarget("/api/v1/events/a>b?filter=a+%3D+%22%3E%22&page_token=old")
    #expect(
      target.link(toPage: "x+y")
        == "/api/v1/events/a%3Eb?filter=a%20%3D%20%22%3E%22&pageToken=x%2By")
  }
}
