# The command line in a small image, for packaging/batch/netsplit-sweep.job.yaml or any container runtime.
# Build it in the folder that holds the static binary: build/release/packages, or the downloaded files of a release.
#
#   docker build -t netsplit build/release/packages
#   docker run --rm netsplit run lock-gc-pause
#
# The binary needs no libraries. BusyBox provides the shell that the Kubernetes Job uses.
FROM busybox:1.37 AS binaries
# A release has a binary for each architecture.
COPY netsplit-linux-* /binaries/
RUN cp "/binaries/netsplit-linux-$(uname -m)" /netsplit && chmod 755 /netsplit

FROM busybox:1.37
COPY --from=binaries /netsplit /usr/local/bin/netsplit
COPY LICENSE NOTICES.txt /usr/share/doc/netsplit/
USER 65534:65534
ENTRYPOINT ["netsplit"]
CMD ["--help"]
