import Messages
import Units

extension Route {
  /// Returns the response, with a warning if the request tried to rename a job or a schedule. The
  /// node cannot add this warning, because it does not get the name if the path has an ID.
  func warningAboutName(in body: Bytes, answer: Bytes) -> Bytes {
    let isJob = method == Methods.JobService.updateJob
    guard isJob || method == Methods.ScheduleService.updateSchedule else { return answer }
    var cursor = JSONCursor(body)
    guard JSONCursor.steps(ofPointer: "/name").allSatisfy({ cursor.enter($0) }),
      let name = (try? JSON(parsing: Bytes(body[cursor.skipValue()])))?.text, !name.isEmpty
    else { return answer }
    let noun = isJob ? "job" : "schedule"
    let text = "name has no effect: a \(noun) cannot be renamed; create a new \(noun) instead"
    if isJob, var job = try? Job(decoding: answer), job.name != name, !job.warnings.contains(text) {
      job.codedWarnings.append(Warning(.fieldWithoutEffect, about: "name", message: text))
      return job.encoded()
    }
    if !isJob, var schedule = try? Schedule(decoding: answer), schedule.name != name {
      schedule.warnings.append(text)
      return schedule.encoded()
    }
    return answer
  }
}
