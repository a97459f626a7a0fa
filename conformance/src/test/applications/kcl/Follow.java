import java.net.URI;
import software.amazon.awssdk.services.dynamodb.model.Record;

/**
 * Runs one worker that consumes a stream and prints each record's `name` key and `v` attribute,
 * separated by a tab. The worker checkpoints the printed records and shuts down gracefully when
 * standard input ends. Usage: run.sh Follow ENDPOINT APPLICATION STREAM_ARN NAME
 */
final class Follow {
  private Follow() {}

  public static void main(String[] arguments) throws Exception {
    try (Worker worker =
        new Worker(
            URI.create(arguments[0]),
            arguments[1],
            arguments[2],
            arguments[3],
            (shard, records) -> {
              records.forEach(Follow::print);
              System.out.flush();
            })) {
      while (System.in.read() >= 0) {}
    }
    System.exit(0);
  }

  private static void print(Record record) {
    System.out.println(
        record.dynamodb().keys().get("name").s() + '\t' + record.dynamodb().newImage().get("v").s());
  }
}
