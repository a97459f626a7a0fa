package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.cluster.catalogue.JobStatus;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import java.time.Instant;

/// Lists the cluster's jobs and their progress.
record ListJobs(Fleet fleet) implements AdminOperation {
  private static final Structure SHAPE = Structure.of("ListJobsInput").build();

  @Override
  public String name() {
    return "ListJobs";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    JsonOut out = JsonOut.start().array("Jobs");
    for (JobStatus job : fleet.jobs()) {
      long partition = job.subject().partition();
      out.object()
          .number("job", job.number())
          .string("kind", job.kind())
          .string("table", job.subject().table())
          .string("partition", partition == 0 ? "" : Long.toString(partition))
          .number("from", job.subject().from())
          .number("to", job.subject().to())
          .string("state", job.state().label())
          .number("done", job.done())
          .number("total", job.total())
          .string("since", Instant.ofEpochMilli(job.sinceMillis()).toString())
          .string("reason", job.reason())
          .end();
    }
    return Response.ok(out.endArray());
  }
}
