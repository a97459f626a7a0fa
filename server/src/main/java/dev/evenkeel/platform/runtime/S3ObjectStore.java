package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Delete;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Error;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/// Stores objects in a bucket on Amazon S3 or an S3-compatible server.
///
/// The AWS SDK client is created on first use. If that fails, the next call retries, because
/// credentials may have become available in the meantime.
public final class S3ObjectStore implements ObjectStore, AutoCloseable {
  /// The maximum number of objects that S3 deletes in one request.
  private static final int DELETED_MAX = 1_000;

  private static final byte[] PROBED = {1};

  private final S3Bucket bucket;
  private final ReentrantLock lock = new ReentrantLock();

  /// Guarded by the lock.
  private @Nullable S3Client client;

  /// Guarded by the lock.
  private boolean closed;

  public S3ObjectStore(S3Bucket bucket) {
    this.bucket = bucket;
  }

  /// Stores the object with a CRC32C checksum. S3 verifies the checksum on upload, and the SDK
  /// verifies it on download.
  @Override
  public void put(String name, byte[] content) throws IOException {
    store(name, content);
  }

  PutObjectResponse store(String name, byte[] content) throws IOException {
    CRC32C crc = new CRC32C();
    crc.update(content);
    byte[] sum = ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array();
    String checksum = Base64.getEncoder().encodeToString(sum);
    return call(s3 ->
        s3.putObject(
            put -> put.bucket(bucket.name()).key(key(name)).checksumCRC32C(checksum),
            RequestBody.fromBytes(content)));
  }

  @Override
  public byte @Nullable [] get(String name) throws IOException {
    return read(name, null).orElse(null);
  }

  @Override
  public byte[] start(String name, int bytes) throws IOException {
    return read(name, "bytes=0-" + (bytes - 1)).orElseGet(() -> new byte[0]);
  }

  /// S3 denies the read of a missing key unless the caller may list the bucket. Under a policy that
  /// limits listing to a prefix, older versions of Ceph deny it too. Only a successful listing
  /// without the key shows that the object is missing.
  private Optional<byte[]> read(String name, @Nullable String range) throws IOException {
    return call(
        name,
        s3 -> {
          try {
            return fetch(s3, name, range);
          } catch (S3Exception e) {
            if (!S3Failure.isDenied(e)) {
              throw e;
            }
            // A listed object may have been written since the first attempt.
            return isListed(s3, name) ? fetch(s3, name, range) : Optional.empty();
          }
        });
  }

  private Optional<byte[]> fetch(S3Client s3, String name, @Nullable String range) {
    try {
      return Optional.of(
          s3.getObjectAsBytes(get -> get.bucket(bucket.name()).key(key(name)).range(range))
              .asByteArrayUnsafe());
    } catch (NoSuchKeyException _) {
      return Optional.empty();
    } catch (S3Exception e) {
      // No range of an empty object can be satisfied.
      if (range != null && e.statusCode() == 416) {
        return Optional.of(new byte[0]);
      }
      throw e;
    }
  }

  private boolean isListed(S3Client s3, String name) {
    return s3.listObjectsV2Paginator(page(name, "").build()).contents().stream()
        .anyMatch(object -> object.key().equals(key(name)));
  }

  @Override
  public List<String> list(String prefix, String after) throws IOException {
    requirePrefix(prefix);
    List<String> found = new ArrayList<>();
    ListObjectsV2Request.Builder next = page(prefix, after);
    while (found.size() < LISTED_MAX) {
      ListObjectsV2Request request = next.maxKeys(LISTED_MAX).build();
      ListObjectsV2Response page = call(s3 -> s3.listObjectsV2(request));
      for (S3Object object : page.contents()) {
        // Skip the empty marker objects that some tools create for directories. Some servers ignore
        // `start-after`.
        String name = object.key().substring(bucket.root().length());
        if (!name.endsWith("/") && name.compareTo(after) > 0 && found.size() < LISTED_MAX) {
          found.add(name);
        }
      }
      if (!Boolean.TRUE.equals(page.isTruncated())) {
        break;
      }
      next = request.toBuilder().continuationToken(page.nextContinuationToken());
    }
    return found;
  }

  private ListObjectsV2Request.Builder page(String prefix, String after) {
    ListObjectsV2Request.Builder page =
        ListObjectsV2Request.builder().bucket(bucket.name()).prefix(key(prefix));
    return after.isEmpty() ? page : page.startAfter(key(after));
  }

  @Override
  public void delete(List<String> names) throws IOException {
    for (int from = 0; from < names.size(); from += DELETED_MAX) {
      List<String> batch = names.subList(from, Math.min(from + DELETED_MAX, names.size()));
      List<S3Error> failed = call(s3 -> deleteBatch(s3, batch));
      if (!failed.isEmpty()) {
        throw S3Failure.of(bucket, failed.getFirst().code());
      }
    }
  }

  /// Under a policy for one prefix, older versions of Ceph deny every batch, but delete single
  /// objects.
  private List<S3Error> deleteBatch(S3Client s3, List<String> names) {
    List<ObjectIdentifier> keys =
        names.stream().map(name -> ObjectIdentifier.builder().key(key(name)).build()).toList();
    Delete all = Delete.builder().objects(keys).quiet(true).build();
    try {
      return s3.deleteObjects(delete -> delete.bucket(bucket.name()).delete(all)).errors();
    } catch (S3Exception e) {
      if (!S3Failure.isDenied(e)) {
        throw e;
      }
      names.forEach(name -> s3.deleteObject(delete -> delete.bucket(bucket.name()).key(key(name))));
      return List.of();
    }
  }

  @Override
  public void deleteAll(String prefix) throws IOException {
    List<String> names = list(prefix, "");
    while (!names.isEmpty()) {
      delete(names);
      names = list(prefix, names.getLast());
    }
  }

  /// Tries each operation on two temporary objects, and describes the server's shortcomings.
  ///
  /// @param nonce distinguishes the objects from those of other processes
  /// @throws IOException if an operation fails; the message names it
  public List<String> probe(String nonce) throws IOException {
    String directory = "probe/" + nonce + "/";
    List<String> names = List.of(directory + "1", directory + "2");
    List<String> warnings = new ArrayList<>();
    String step = "list objects";
    try {
      list(directory, "");
      step = "write objects";
      put(names.getFirst(), PROBED);
      @Nullable String version = store(names.getLast(), PROBED).versionId();
      if (version != null && !version.equals("null")) {
        warnings.add(
            "the bucket keeps versions, so deleted objects still use space: add a lifecycle rule that expires noncurrent versions");
      }
      step = "read back new objects";
      if (!Arrays.equals(get(names.getFirst()), PROBED) || !list(directory, "").equals(names)) {
        throw new IOException(bucket + ": they are missing or different");
      }
      ListObjectsV2Request rest = page(directory, names.getFirst()).build();
      if (call(s3 -> s3.listObjectsV2(rest)).contents().size() > 1) {
        warnings.add("the server ignores start-after, so listing a large archive is slow");
      }
      step = "delete objects";
      delete(names);
      return warnings;
    } catch (IOException e) {
      throw new IOException("cannot " + step + ": " + e.getMessage(), e);
    }
  }

  private static void requirePrefix(String prefix) {
    if (prefix.length() < 2 || !prefix.endsWith("/")) {
      throw new IllegalArgumentException("invalid prefix: " + prefix);
    }
  }

  private String key(String name) {
    return bucket.root() + name;
  }

  <T> T call(Function<S3Client, T> request) throws IOException {
    return call("", request);
  }

  /// @param object the name of the object that the request reads, for errors
  <T> T call(String object, Function<S3Client, T> request) throws IOException {
    S3Client s3 = client();
    try {
      return request.apply(s3);
    } catch (SdkException e) {
      throw S3Failure.of(bucket, object, e);
    }
  }

  private S3Client client() throws IOException {
    lock.lock();
    try {
      if (closed) {
        throw new IOException(bucket + " is closed");
      }
      @Nullable S3Client current = client;
      if (current == null) {
        current = S3Connection.open(bucket);
        client = current;
      }
      return current;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      if (client != null) {
        client.close();
      }
    } finally {
      lock.unlock();
    }
  }
}
