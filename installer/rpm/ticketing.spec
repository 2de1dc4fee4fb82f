# Packages the files that installer/linux/stage prepared. installer/rpm/build passes in their directory.
Name: ticketing
Version: %{package_version}
Release: 1
Summary: Named locks with fencing tokens, and a desktop console
License: Apache-2.0
AutoReqProv: no
Requires: glibc, zlib, ca-certificates
# Only the console needs these.
Recommends: gtk3, libglvnd-glx, libXtst, libXxf86vm, libXrender, libXi, freetype

# Do not post-process the files, because the AOT cache works only with exactly these jars.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none
%global _binary_payload w9.zstdio

%description
A lock server, alone or as a cluster, its command line, and a desktop console
that shows which keys are held, by whom, and who waits. Java is inside.

%install
cp -a %{tree}/. %{buildroot}/
mkdir -p %{buildroot}/usr/share/zsh
mv %{buildroot}/usr/share/zsh/vendor-completions %{buildroot}/usr/share/zsh/site-functions

%post
if [ -d /run/systemd/system ]; then systemctl --system daemon-reload || :; fi

# The argument is 0 for a removal. An upgrade does not stop the server, because clients could lose their locks.
%preun
if [ "$1" = 0 ] && [ -d /run/systemd/system ]; then systemctl --quiet disable --now ticketing-monitor.service ticketing.service || :; fi

%postun
if [ -d /run/systemd/system ]; then systemctl --system daemon-reload || :; fi

%files
/usr/bin/ticketing
/usr/lib/ticketing
/usr/lib/systemd/system/ticketing.service
/usr/lib/systemd/system/ticketing-monitor.service
/usr/share/applications/ticketing*.desktop
/usr/share/bash-completion/completions/ticketing
%doc /usr/share/doc/ticketing
/usr/share/icons/hicolor/*/apps/ticketing.*
# Unlike documentation, licences are installed on minimal systems too.
%dir /usr/share/licenses/ticketing
%license /usr/share/licenses/ticketing/*
%doc /usr/share/man/man1/ticketing.1.gz
/usr/share/mime/packages/ticketing.xml
/usr/share/zsh/site-functions/_ticketing
