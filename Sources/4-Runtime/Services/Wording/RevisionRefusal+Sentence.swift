internal import Definitions
internal import StateMachine

extension RevisionRefusal {
  var sentence: String {
    let list = "'clusterctl job history \(job)' lists the available versions"
    return switch rule {
    case .unknown: "job '\(job)' has no version \(version): \(list)"
    case .removed: "version \(version) of job '\(job)' is no longer stored: \(list)"
    case .bundleRemoved:
      """
      the module files that version \(version) of job '\(job)' ran are no longer stored: requeue \
      without keep_definition, or deploy those files again first
      """
    case .notPermitted:
      """
      version \(version) of job '\(job)' runs different code than the current version, so running it \
      needs the permission to change that code: requeue without keep_definition, or ask somebody \
      who has that permission
      """
    }
  }
}
