package dev.torc.objects;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/**
 * Objects in an S3 bucket, of AWS or another service that speaks its protocol. Who may use the bucket and in which
 * region it is comes from where AWS's own tools look: variables, {@code ~/.aws}, the machine's role.
 */
public final class S3Store implements ObjectStore {
    /** Names another service's address, to AWS's tools too. */
    private static final List<String> ENDPOINTS = List.of("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL");

    /** Bytes that one request sends. They wait in memory, so that a failed request can be repeated. */
    private static final int PART = 16 << 20;

    /** Largest number of parts that S3 puts together. */
    private static final int PARTS = 10_000;

    private final S3Client client;
    private final String bucket;

    /** Empty, or ends in a slash. */
    private final String prefix;

    public S3Store(S3Client client, String bucket, String folder) {
        this.client = client;
        this.bucket = bucket;
        this.prefix = folder.isEmpty() || folder.endsWith("/") ? folder : folder + "/";
    }

    static S3Store open(String bucket, String folder) throws IOException {
        URI endpoint = ENDPOINTS.stream()
                .map(System::getenv)
                .filter(value -> value != null && !value.isEmpty())
                .findFirst()
                .map(URI::create)
                .orElse(null);
        boolean hasRegion = System.getenv("AWS_REGION") != null || endpoint == null;
        AwsCredentialsProvider credentials =
                DefaultCredentialsProvider.builder().build();
        try {
            return new S3Store(client(endpoint, hasRegion ? null : Region.US_EAST_1, credentials), bucket, folder);
        } catch (SdkException e) {
            throw new IOException("s3://" + bucket + ": " + e.getMessage(), e);
        }
    }

    /**
     * Creates a client.
     *
     * @param endpoint null for AWS
     * @param region null for the one that AWS's tools use
     */
    public static S3Client client(@Nullable URI endpoint, @Nullable Region region, AwsCredentialsProvider credentials) {
        S3ClientBuilder builder = S3Client.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .credentialsProvider(credentials)
                // Not every other service knows the newer checksums.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED);
        if (endpoint != null) {
            builder.endpointOverride(endpoint).forcePathStyle(true);
        }
        if (region != null) {
            builder.region(region);
        }
        return builder.build();
    }

    @Override
    public List<Item> list() throws IOException {
        return answer(
                "",
                () ->
                        client
                                .listObjectsV2Paginator(
                                        request -> request.bucket(bucket).prefix(prefix))
                                .contents()
                                .stream()
                                .map(object -> new Item(object.key().substring(prefix.length()), object.size()))
                                .toList());
    }

    @Override
    public void write(String name, InputStream input, long bytes) throws IOException {
        int size = (int) Math.min(bytes, Math.max(PART, Math.ceilDiv(bytes, PARTS)));
        if (size == bytes) {
            RequestBody body = RequestBody.fromBytes(take(input, size, name));
            answer(
                    name,
                    () -> client.putObject(request -> request.bucket(bucket).key(prefix + name), body));
            return;
        }
        String upload = answer(
                name,
                () -> client.createMultipartUpload(
                                request -> request.bucket(bucket).key(prefix + name))
                        .uploadId());
        try {
            List<CompletedPart> parts = new ArrayList<>();
            for (long left = bytes; left > 0; ) {
                byte[] part = take(input, (int) Math.min(left, size), name);
                parts.add(send(name, upload, parts.size() + 1, part));
                left -= part.length;
            }
            answer(
                    name,
                    () -> client.completeMultipartUpload(request -> request.bucket(bucket)
                            .key(prefix + name)
                            .uploadId(upload)
                            .multipartUpload(whole -> whole.parts(parts))));
        } catch (IOException e) {
            giveUp(name, upload, e);
            throw e;
        }
    }

    /** Deletes the parts, which would cost money for ever. */
    private void giveUp(String name, String upload, IOException reason) {
        try {
            answer(
                    name,
                    () -> client.abortMultipartUpload(
                            request -> request.bucket(bucket).key(prefix + name).uploadId(upload)));
        } catch (IOException e) {
            reason.addSuppressed(e);
        }
    }

    private CompletedPart send(String name, String upload, int number, byte[] part) throws IOException {
        String tag = answer(
                name,
                () -> client.uploadPart(
                                request -> request.bucket(bucket)
                                        .key(prefix + name)
                                        .uploadId(upload)
                                        .partNumber(number),
                                RequestBody.fromBytes(part))
                        .eTag());
        return CompletedPart.builder().partNumber(number).eTag(tag).build();
    }

    private static byte[] take(InputStream input, int bytes, String name) throws IOException {
        byte[] part = input.readNBytes(bytes);
        if (part.length < bytes) {
            throw new EOFException(name + ": the input ended " + (bytes - part.length) + " bytes early");
        }
        return part;
    }

    @Override
    public InputStream read(String name) throws IOException {
        return answer(
                name, () -> client.getObject(request -> request.bucket(bucket).key(prefix + name)));
    }

    @Override
    public void delete(String name) throws IOException {
        answer(name, () -> client.deleteObject(request -> request.bucket(bucket).key(prefix + name)));
    }

    private <T> T answer(String name, Supplier<T> request) throws IOException {
        try {
            return request.get();
        } catch (NoSuchKeyException e) {
            throw new NoSuchFileException(location() + name);
        } catch (AwsServiceException e) {
            String text =
                    e.awsErrorDetails() == null ? null : e.awsErrorDetails().errorMessage();
            throw new IOException(location() + name + ": " + (text == null ? e.getMessage() : text), e);
        } catch (SdkException e) {
            throw new IOException(location() + name + ": " + e.getMessage(), e);
        }
    }

    @Override
    public ObjectStore folder(String name) {
        return new S3Store(client, bucket, prefix + name);
    }

    @Override
    public String location() {
        return "s3://" + bucket + "/" + prefix;
    }

    @Override
    public void close() {
        client.close();
    }
}
